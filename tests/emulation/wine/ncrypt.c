/*
 * A stand-in for Wine's ncrypt.dll, for tests only.
 *
 * .NET keeps ECDSA keys in Windows' key storage provider, and Wine's cannot create one. Wine's bcrypt.dll has the
 * algorithm, so this library implements the calls that .NET makes on top of it. It supports only unnamed, in-memory
 * P-256 keys.
 */
#include <windows.h>

#include <bcrypt.h>
#include <ncrypt.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <wchar.h>

#include "p256.h"

enum {
    KEY_BITS = 256,
    FIELD_BYTES = KEY_BITS / 8,
    POINT_BYTES = 2 * FIELD_BYTES,
    SIGNATURE_BYTES = 2 * FIELD_BYTES,
};

/* .NET sets this property on the keys that it creates or imports, and takes a key without it for a stored one. */
#define EPHEMERAL_PROPERTY L"CLR IsEphemeral"
#define CURVE_NAME_PROPERTY L"ECCCurveName"
#define PUBLIC_LENGTH_PROPERTY L"PublicKeyLength"

/* A key in CNG's format. A public key ends before the scalar. */
typedef struct {
    BCRYPT_ECCKEY_BLOB header;
    BYTE point[POINT_BYTES];
    BYTE scalar[FIELD_BYTES];
} EccBlob;

#define PUBLIC_BLOB_BYTES offsetof(EccBlob, scalar)

/* A P-256 key in PKCS #8, with its public point. Every length is fixed, so no DER parser is needed. */
static const BYTE PKCS8_BEFORE_SCALAR[] = {
    0x30, 0x81, 0x87,                                           /* PrivateKeyInfo */
    0x02, 0x01, 0x00,                                           /*   version 0 */
    0x30, 0x13,                                                 /*   AlgorithmIdentifier */
    0x06, 0x07, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x02, 0x01,       /*     id-ecPublicKey */
    0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07, /*     prime256v1 */
    0x04, 0x6d, 0x30, 0x6b,                                     /*   ECPrivateKey, in an octet string */
    0x02, 0x01, 0x01,                                           /*     version 1 */
    0x04, 0x20,                                                 /*     privateKey */
};

static const BYTE PKCS8_BEFORE_POINT[] = {
    0xa1, 0x44,       /* publicKey */
    0x03, 0x42, 0x00, /*   a bit string without unused bits */
    0x04,             /*   an uncompressed point */
};

typedef struct {
    BYTE before_scalar[sizeof PKCS8_BEFORE_SCALAR];
    BYTE scalar[FIELD_BYTES];
    BYTE before_point[sizeof PKCS8_BEFORE_POINT];
    BYTE point[POINT_BYTES];
} Pkcs8Blob;

/* What a handle points to. A provider has no state, so it is an object without a key. */
typedef struct {
    BCRYPT_KEY_HANDLE key;
    EccBlob blob;
    BOOL is_ephemeral;
} Object;

static BCRYPT_ALG_HANDLE algorithm;
static INIT_ONCE algorithm_once = INIT_ONCE_STATIC_INIT;

static BOOL CALLBACK open_algorithm(INIT_ONCE *once, void *parameter, void **context)
{
    return BCRYPT_SUCCESS(BCryptOpenAlgorithmProvider(&algorithm, BCRYPT_ECDSA_P256_ALGORITHM, NULL, 0));
}

static BCRYPT_ALG_HANDLE ecdsa_p256(void)
{
    InitOnceExecuteOnce(&algorithm_once, open_algorithm, NULL, NULL);
    return algorithm;
}

static BOOL equals(LPCWSTR left, LPCWSTR right)
{
    return wcscmp(left, right) == 0;
}

static SECURITY_STATUS new_object(NCRYPT_HANDLE *handle)
{
    *handle = (NCRYPT_HANDLE)calloc(1, sizeof(Object));
    return *handle ? ERROR_SUCCESS : NTE_NO_MEMORY;
}

/* Returns a value by CNG's convention: a call without a buffer asks only for the size. */
static SECURITY_STATUS reply(const void *value, DWORD size, BYTE *output, DWORD capacity, DWORD *written)
{
    *written = size;
    if (output == NULL) {
        return ERROR_SUCCESS;
    }
    if (capacity < size) {
        return NTE_BUFFER_TOO_SMALL;
    }
    memcpy(output, value, size);
    return ERROR_SUCCESS;
}

static LPCWSTR text_property(const Object *object, LPCWSTR name)
{
    if (object->key == NULL) {
        return equals(name, NCRYPT_NAME_PROPERTY) ? MS_KEY_STORAGE_PROVIDER : NULL;
    }
    if (equals(name, NCRYPT_ALGORITHM_PROPERTY)) {
        return BCRYPT_ECDSA_P256_ALGORITHM;
    }
    if (equals(name, NCRYPT_ALGORITHM_GROUP_PROPERTY)) {
        return NCRYPT_ECDSA_ALGORITHM_GROUP;
    }
    return equals(name, CURVE_NAME_PROPERTY) ? L"nistP256" : NULL;
}

static BOOL read_pkcs8(const BYTE *data, DWORD size, EccBlob *blob)
{
    const Pkcs8Blob *pkcs8 = (const Pkcs8Blob *)data;
    if (size != sizeof *pkcs8 || memcmp(pkcs8->before_scalar, PKCS8_BEFORE_SCALAR, sizeof PKCS8_BEFORE_SCALAR) != 0
        || memcmp(pkcs8->before_point, PKCS8_BEFORE_POINT, sizeof PKCS8_BEFORE_POINT) != 0) {
        return FALSE;
    }
    memcpy(blob->scalar, pkcs8->scalar, FIELD_BYTES);
    memcpy(blob->point, pkcs8->point, POINT_BYTES);
    return TRUE;
}

static Pkcs8Blob to_pkcs8(const EccBlob *blob)
{
    Pkcs8Blob pkcs8;
    memcpy(pkcs8.before_scalar, PKCS8_BEFORE_SCALAR, sizeof PKCS8_BEFORE_SCALAR);
    memcpy(pkcs8.scalar, blob->scalar, FIELD_BYTES);
    memcpy(pkcs8.before_point, PKCS8_BEFORE_POINT, sizeof PKCS8_BEFORE_POINT);
    memcpy(pkcs8.point, blob->point, POINT_BYTES);
    return pkcs8;
}

SECURITY_STATUS WINAPI NCryptOpenStorageProvider(NCRYPT_PROV_HANDLE *provider, LPCWSTR name, DWORD flags)
{
    return new_object(provider);
}

SECURITY_STATUS WINAPI NCryptFreeObject(NCRYPT_HANDLE handle)
{
    Object *object = (Object *)handle;
    if (object->key != NULL) {
        BCryptDestroyKey(object->key);
    }
    free(object);
    return ERROR_SUCCESS;
}

/* The key is generated later, by NCryptFinalizeKey. */
SECURITY_STATUS WINAPI NCryptCreatePersistedKey(
    NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE *handle, LPCWSTR algorithm_name, LPCWSTR key_name, DWORD key_spec,
    DWORD flags)
{
    BOOL is_ecdsa = equals(algorithm_name, BCRYPT_ECDSA_P256_ALGORITHM) || equals(algorithm_name, L"ECDSA");
    return is_ecdsa && key_name == NULL ? new_object(handle) : NTE_NOT_SUPPORTED;
}

SECURITY_STATUS WINAPI NCryptFinalizeKey(NCRYPT_KEY_HANDLE handle, DWORD flags)
{
    Object *object = (Object *)handle;
    ULONG written;
    BOOL generated = BCRYPT_SUCCESS(BCryptGenerateKeyPair(ecdsa_p256(), &object->key, KEY_BITS, 0))
        && BCRYPT_SUCCESS(BCryptFinalizeKeyPair(object->key, 0))
        && BCRYPT_SUCCESS(BCryptExportKey(
            object->key, NULL, BCRYPT_ECCPRIVATE_BLOB, (BYTE *)&object->blob, sizeof object->blob, &written, 0));
    return generated ? ERROR_SUCCESS : NTE_FAIL;
}

/* Other properties are accepted and ignored: there is one curve, and every key can be exported. */
SECURITY_STATUS WINAPI NCryptSetProperty(NCRYPT_HANDLE handle, LPCWSTR name, BYTE *value, DWORD size, DWORD flags)
{
    if (equals(name, EPHEMERAL_PROPERTY)) {
        ((Object *)handle)->is_ephemeral = TRUE;
    }
    return ERROR_SUCCESS;
}

SECURITY_STATUS WINAPI NCryptGetProperty(
    NCRYPT_HANDLE handle, LPCWSTR name, BYTE *output, DWORD capacity, DWORD *written, DWORD flags)
{
    const Object *object = (const Object *)handle;
    LPCWSTR text = text_property(object, name);
    if (text != NULL) {
        return reply(text, (wcslen(text) + 1) * sizeof *text, output, capacity, written);
    }
    if (equals(name, NCRYPT_LENGTH_PROPERTY) || equals(name, PUBLIC_LENGTH_PROPERTY)) {
        const DWORD bits = KEY_BITS;
        return reply(&bits, sizeof bits, output, capacity, written);
    }
    if (equals(name, NCRYPT_EXPORT_POLICY_PROPERTY)) {
        const DWORD policy = NCRYPT_ALLOW_EXPORT_FLAG | NCRYPT_ALLOW_PLAINTEXT_EXPORT_FLAG;
        return reply(&policy, sizeof policy, output, capacity, written);
    }
    if (equals(name, EPHEMERAL_PROPERTY) && object->is_ephemeral) {
        const BYTE yes = 1;
        return reply(&yes, sizeof yes, output, capacity, written);
    }
    if (equals(name, NCRYPT_PROVIDER_HANDLE_PROPERTY)) {
        /* The caller frees this handle, so it is created only if it will be returned. */
        NCRYPT_PROV_HANDLE provider = 0;
        if (output != NULL && capacity >= sizeof provider && new_object(&provider) != ERROR_SUCCESS) {
            return NTE_NO_MEMORY;
        }
        return reply(&provider, sizeof provider, output, capacity, written);
    }
    return NTE_NOT_FOUND;
}

SECURITY_STATUS WINAPI NCryptImportKey(
    NCRYPT_PROV_HANDLE provider, NCRYPT_KEY_HANDLE wrapping_key, LPCWSTR type, NCryptBufferDesc *parameters,
    NCRYPT_KEY_HANDLE *handle, BYTE *data, DWORD size, DWORD flags)
{
    EccBlob blob = {0};
    BOOL is_public = equals(type, BCRYPT_ECCPUBLIC_BLOB);
    DWORD blob_size = is_public ? PUBLIC_BLOB_BYTES : sizeof blob;
    if ((is_public || equals(type, BCRYPT_ECCPRIVATE_BLOB)) && size == blob_size) {
        memcpy(&blob, data, size);
    } else if (!equals(type, NCRYPT_PKCS8_PRIVATE_KEY_BLOB) || !read_pkcs8(data, size, &blob)) {
        return NTE_NOT_SUPPORTED;
    }

    if (!is_public && memcmp(blob.point, (BYTE[POINT_BYTES]){0}, POINT_BYTES) == 0) {
        derive_point(blob.scalar, blob.point);
    }

    /* .NET may send the magic number for "any named curve", which Wine rejects. */
    blob.header.dwMagic = is_public ? BCRYPT_ECDSA_PUBLIC_P256_MAGIC : BCRYPT_ECDSA_PRIVATE_P256_MAGIC;
    blob.header.cbKey = FIELD_BYTES;

    BCRYPT_KEY_HANDLE key;
    LPCWSTR blob_type = is_public ? BCRYPT_ECCPUBLIC_BLOB : BCRYPT_ECCPRIVATE_BLOB;
    if (!BCRYPT_SUCCESS(BCryptImportKeyPair(ecdsa_p256(), NULL, blob_type, &key, (BYTE *)&blob, blob_size, 0))) {
        return NTE_INVALID_PARAMETER;
    }
    if (new_object(handle) != ERROR_SUCCESS) {
        BCryptDestroyKey(key);
        return NTE_NO_MEMORY;
    }
    *(Object *)*handle = (Object){.key = key, .blob = blob};
    return ERROR_SUCCESS;
}

SECURITY_STATUS WINAPI NCryptExportKey(
    NCRYPT_KEY_HANDLE handle, NCRYPT_KEY_HANDLE wrapping_key, LPCWSTR type, NCryptBufferDesc *parameters, BYTE *output,
    DWORD capacity, DWORD *written, DWORD flags)
{
    EccBlob blob = ((const Object *)handle)->blob;
    BOOL is_private = blob.header.dwMagic == BCRYPT_ECDSA_PRIVATE_P256_MAGIC;
    if (equals(type, BCRYPT_ECCPUBLIC_BLOB) || equals(type, BCRYPT_PUBLIC_KEY_BLOB)) {
        blob.header.dwMagic = BCRYPT_ECDSA_PUBLIC_P256_MAGIC;
        return reply(&blob, PUBLIC_BLOB_BYTES, output, capacity, written);
    }
    if (is_private && equals(type, BCRYPT_ECCPRIVATE_BLOB)) {
        return reply(&blob, sizeof blob, output, capacity, written);
    }

    /* Parameters ask for encryption with a password, which is not implemented. */
    if (is_private && equals(type, NCRYPT_PKCS8_PRIVATE_KEY_BLOB) && parameters == NULL) {
        Pkcs8Blob pkcs8 = to_pkcs8(&blob);
        return reply(&pkcs8, sizeof pkcs8, output, capacity, written);
    }
    return NTE_NOT_SUPPORTED;
}

SECURITY_STATUS WINAPI NCryptSignHash(
    NCRYPT_KEY_HANDLE handle, void *padding, BYTE *hash, DWORD hash_size, BYTE *output, DWORD capacity, DWORD *written,
    DWORD flags)
{
    BCRYPT_KEY_HANDLE key = ((const Object *)handle)->key;
    BYTE signature[SIGNATURE_BYTES];
    ULONG size;
    if (!BCRYPT_SUCCESS(BCryptSignHash(key, NULL, hash, hash_size, signature, sizeof signature, &size, 0))) {
        return NTE_FAIL;
    }
    return reply(signature, size, output, capacity, written);
}

SECURITY_STATUS WINAPI NCryptVerifySignature(
    NCRYPT_KEY_HANDLE handle, void *padding, BYTE *hash, DWORD hash_size, BYTE *signature, DWORD signature_size,
    DWORD flags)
{
    BCRYPT_KEY_HANDLE key = ((const Object *)handle)->key;
    NTSTATUS status = BCryptVerifySignature(key, NULL, hash, hash_size, signature, signature_size, 0);
    return BCRYPT_SUCCESS(status) ? ERROR_SUCCESS : NTE_BAD_SIGNATURE;
}
