/*
 * Derives a P-256 public key, for ncrypt.c. Windows does that when it imports a private key without one, and Wine does
 * not. This is slow and not constant-time, so it is for tests only.
 */
#include <stdint.h>

enum { NUMBER_WORDS = 8, NUMBER_BITS = 256, NUMBER_BYTES = 32 };

/* A number modulo the curve's prime, with the most significant word first. */
typedef struct {
    uint32_t word[NUMBER_WORDS];
} Number;

/* In Jacobian coordinates: the point is (x / z^2, y / z^3). */
typedef struct {
    Number x, y, z;
} Point;

static const Number ONE = {{0, 0, 0, 0, 0, 0, 0, 1}};
static const Number PRIME = {{~0u, 1, 0, 0, 0, ~0u, ~0u, ~0u}};
static const Number PRIME_LESS_TWO = {{~0u, 1, 0, 0, 0, ~0u, ~0u, ~2u}};
static const Number BASE_X = {
    {0x6b17d1f2, 0xe12c4247, 0xf8bce6e5, 0x63a440f2, 0x77037d81, 0x2deb33a0, 0xf4a13945, 0xd898c296}};
static const Number BASE_Y = {
    {0x4fe342e2, 0xfe1a7f9b, 0x8ee7eb4a, 0x7c0f9e16, 0x2bce3357, 0x6b315ece, 0xcbb64068, 0x37bf51f5}};

/* Adds sign * b to a without reducing it. Returns whether that overflowed. */
static int accumulate(Number *a, Number b, int sign)
{
    int64_t carry = 0;
    for (int i = NUMBER_WORDS - 1; i >= 0; i--) {
        carry += a->word[i] + sign * (int64_t)b.word[i];
        a->word[i] = (uint32_t)carry;
        carry >>= 32;
    }
    return carry != 0;
}

static Number minus(Number a, Number b)
{
    if (accumulate(&a, b, -1)) {
        accumulate(&a, PRIME, 1);
    }
    return a;
}

static Number plus(Number a, Number b)
{
    return minus(a, minus(PRIME, b));
}

static Number twice(Number a)
{
    return plus(a, a);
}

/* Bit 0 is the most significant. */
static int bit_of(Number a, int bit)
{
    return a.word[bit / 32] >> (31 - bit % 32) & 1;
}

static Number times(Number a, Number b)
{
    Number product = {{0}};
    for (int bit = 0; bit < NUMBER_BITS; bit++) {
        product = bit_of(b, bit) ? plus(twice(product), a) : twice(product);
    }
    return product;
}

static Number inverse(Number a)
{
    Number power = ONE;
    for (int bit = 0; bit < NUMBER_BITS; bit++) {
        power = times(times(power, power), bit_of(PRIME_LESS_TWO, bit) ? a : ONE);
    }
    return power;
}

static Point doubled(Point p)
{
    Number zz = times(p.z, p.z), yy2 = twice(times(p.y, p.y));
    Number s = twice(times(p.x, yy2)), third = times(minus(p.x, zz), plus(p.x, zz));
    Number slope = plus(twice(third), third);
    Number x = minus(times(slope, slope), twice(s));
    return (Point){x, minus(times(slope, minus(s, x)), twice(times(yy2, yy2))), twice(times(p.y, p.z))};
}

static Point plus_base(Point p)
{
    Number zz = times(p.z, p.z);
    Number run = minus(times(BASE_X, zz), p.x), rise = minus(times(BASE_Y, times(zz, p.z)), p.y);
    Number square = times(run, run), cube = times(square, run), s = times(p.x, square);
    Number x = minus(minus(times(rise, rise), cube), twice(s));
    return (Point){x, minus(times(rise, minus(s, x)), times(p.y, cube)), times(p.z, run)};
}

static void write_number(Number a, uint8_t *bytes)
{
    for (int i = 0; i < NUMBER_BYTES; i++) {
        bytes[i] = (uint8_t)(a.word[i / 4] >> (24 - i % 4 * 8));
    }
}

/* Takes a big-endian scalar from 1 to the curve's order less 1, and writes x and then y. */
static void derive_point(const uint8_t *scalar, uint8_t *point)
{
    Point p = {BASE_X, BASE_Y, ONE};
    int has_begun = 0;
    for (int bit = 0; bit < NUMBER_BITS; bit++) {
        int is_set = scalar[bit / 8] >> (7 - bit % 8) & 1;
        if (has_begun) {
            p = is_set ? plus_base(doubled(p)) : doubled(p);
        }
        has_begun |= is_set;
    }
    Number z = inverse(p.z), zz = times(z, z);
    write_number(times(p.x, zz), point);
    write_number(times(p.y, times(zz, z)), point + NUMBER_BYTES);
}
