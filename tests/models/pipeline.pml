/*
 * Pipelining: three members and the bank, over reliable FIFO links. With MIXED, each member pipelines, is strict, or is
 * strict and always replies, in every combination. README.md describes the rules and the other -D flags.
 *
 * lamport.pml checks the clock arithmetic. Here a timestamp is only its rank among all requests, and each rank has a
 * fixed owner. The members are interchangeable, so this covers every order of three requests in a view. A clock of n
 * is later than the requests up to n; a member whose clock has passed its own rank makes no request.
 */
#define N 3
#ifndef REPEATS
#define REPEATS 0
#endif

/* The second view has the ranks 4 to 6, in the opposite order of members. With AGAIN, member 0 also has rank 4. */
#ifdef AGAIN
#define OWNER(rank) (((rank) - 1) % N)
#define TRANSFER(rank) (rank)
#define VIEW_OF(rank) 0
#define NEXT_RANK(m) ((m) == 0 && clock[m] > 0 -> 4 : (m) + 1)
#else
#define OWNER(rank) ((rank) > N -> 2 * N - (rank) : (rank) - 1)
#define TRANSFER(rank) OWNER(rank)
#define VIEW_OF(rank) ((rank) > N)
#define NEXT_RANK(m) (view[m] -> 2 * N - (m) : (m) + 1)
#endif
#define BIT(n) (1 << (n))

mtype = { REQUEST, REPLY, RELEASE, ABANDON, PIPELINES, STRICT, REPLIES, WAITING, ENTERED, AHEAD };

/* A frame: its kind, the sender's clock, and its request. ABANDON is a RELEASE without a block. */
chan link[N * N] = [4] of { mtype, byte, byte };
#define LINK(from, to) link[(from) * N + (to)]
chan applies[N] = [4 + REPEATS] of { byte, byte };   /* APPLY: the request, and its predecessor or 0 */
chan answers[N] = [4 + REPEATS] of { byte, bool };   /* the request, and true for RECEIPT or false for a refusal */
byte in_flight;

/* The members. A queue is a set of ranks, and heard is a set of members. */
mtype kind[N], phase[N];
byte clock[N], own[N], named[N], queue[N], heard[N], view[N];

/* The bank. */
byte epoch, last, recorded, held[N], held_after[N];

/* The observer: sets of transfers, and the set of requests that have entered in this view and are not yet applied. */
byte wanted, withdrawn, paid, inside, repeats;

/* Spin prints the name of a violated invariant. */
hidden byte exclusion, rising, withdrawn_unpaid, applied_once, every_request_served, window_suffices, unreached;
#define MUST(name, condition) name = (condition); assert(name)

/* Scratch variables, valid within one step. */
hidden byte type, stamp, rank, before, peer, slot, is_applied;

inline send(to, message, about) {
    if
    :: view[to] <= view[me] ->
        MUST(window_suffices, nfull(LINK(me, to))); LINK(me, to)!message, clock[me], about; in_flight++
    :: else
    fi
}

inline broadcast(message) {
    for (peer : 0 .. N - 1) {
        if :: peer != me -> send(peer, message, own[me]) :: else fi
    }
}

inline close_request() { own[me] = 0; phase[me] = 0; named[me] = 0; heard[me] = 0 }

inline release(message) { broadcast(message); close_request() }

/* The own request is not in queue[m]. */
#define EARLIER(m) (queue[m] & (BIT(own[m]) - 1))
#define HEARD_ALL(m) ((heard[m] | BIT(m)) == BIT(N) - 1)
#define IS_WITHDRAWN(request) ((withdrawn & BIT(TRANSFER(request))) != 0)
#define STRICT_AT(m, request) ((EARLIER(m) & BIT(request)) != 0 && kind[OWNER(request)] != PIPELINES)
#define BEHIND_STRICT(m) (STRICT_AT(m, 1) || STRICT_AT(m, 2) || STRICT_AT(m, 3) || STRICT_AT(m, 4) || STRICT_AT(m, 5))
#ifdef NOHEARD
#define PLACE_IS_FIXED(m) true
#else
#define PLACE_IS_FIXED(m) HEARD_ALL(m)
#endif

#define MAY_REQUEST(m) \
    (own[m] == 0 && clock[m] < NEXT_RANK(m) && ((paid | withdrawn) & BIT(TRANSFER(NEXT_RANK(m)))) == 0)
#define MAY_ENTER(m) (phase[m] == WAITING && HEARD_ALL(m) && EARLIER(m) == 0)
#define MAY_SEND_AHEAD(m) (phase[m] == WAITING && kind[m] == PIPELINES && PLACE_IS_FIXED(m) && EARLIER(m) != 0 \
    && !IS_WITHDRAWN(own[m]) && !BEHIND_STRICT(m))

/* Sends APPLY, naming the request just before the own one in the queue. */
inline ask_bank() {
    named[me] = 0;
    for (before : 1 .. 2 * N) {
        if :: (EARLIER(me) & BIT(before)) != 0 -> named[me] = before :: else fi
    }
    MUST(window_suffices, nfull(applies[me])); applies[me]!own[me], named[me]; in_flight++
}

inline on_frame(from) {
    LINK(from, me)?type, stamp, rank; in_flight--;
    if :: stamp > clock[me] -> clock[me] = stamp :: else fi;
    if :: own[me] != 0 && stamp >= own[me] && phase[me] == WAITING -> heard[me] = heard[me] | BIT(from) :: else fi;
    if
    :: type == REQUEST ->
        queue[me] = queue[me] | BIT(rank);
        if
        :: own[me] == 0 || kind[me] == REPLIES || (kind[me] == PIPELINES && rank > own[me]) -> send(from, REPLY, rank)
        :: else
        fi
    :: type == RELEASE || type == ABANDON ->
        queue[me] = queue[me] & ~BIT(rank);
#ifndef NORESEND
        if :: type == ABANDON && named[me] == rank -> ask_bank() :: else fi
#endif
    :: else
    fi
}

inline answer(to, request, has_block) {
    if
    :: view[to] == VIEW_OF(request) ->
        MUST(window_suffices, nfull(answers[to])); answers[to]!request, has_block; in_flight++
    :: else
    fi
}

/* The bank knows a repeated request by its timestamp, so deduplication of transfers cannot mask a violation. */
inline apply(m) {
    rank = held[m]; held[m] = 0; held_after[m] = 0;
    inside = inside & ~BIT(rank);
    if
#ifndef NOEPOCH
    :: VIEW_OF(rank) != epoch
#endif
    :: (recorded & BIT(rank)) != 0 -> answer(m, rank, true)
#ifdef REFUSE
    :: rank == REFUSE -> wanted = wanted & ~BIT(TRANSFER(rank)); answer(m, rank, false)
#endif
    :: else ->
        MUST(rising, rank > last);
        MUST(exclusion, inside == 0);
        MUST(withdrawn_unpaid, !IS_WITHDRAWN(rank));
        MUST(applied_once, (paid & BIT(TRANSFER(rank))) == 0);
        last = rank; recorded = recorded | BIT(rank); paid = paid | BIT(TRANSFER(rank));
        answer(m, rank, true)
    fi
}

#ifdef NOPREDECESSOR
#define IS_DUE(m) (held[m] != 0)
#else
#define IS_DUE(m) (held[m] != 0 && last >= held_after[m])
#endif

/* A refusal because of the view is not sent: the member only waits for the new view, as it does anyway. */
inline on_apply() {
    applies[me]?rank, before; in_flight--;
    if :: VIEW_OF(rank) == epoch -> held[me] = rank; held_after[me] = before :: else fi;
#if REACH == 2
    MUST(unreached, held_after[1] <= last || held_after[2] <= last);
#endif
    slot = 0;
    do
    :: slot == N -> break
    :: slot < N && IS_DUE(slot) -> apply(slot); slot = 0
    :: else -> slot++
    od;
    skip
}

inline drop(frames) {
    do :: len(frames) > 0 -> frames?_, _, _; in_flight-- :: else -> break od
}

/*
 * A member catches up before it installs a view, so MAY_REQUEST may read what has been paid. Frames of the old view are
 * dropped as soon as either end has left it, and those of the new view wait until the receiver has installed it.
 */
inline install() {
    close_request(); view[me] = epoch; queue[me] = 0; clock[me] = N;
    wanted = wanted & ~BIT(me);
    for (peer : 0 .. N - 1) {
        if :: view[peer] != epoch -> drop(LINK(peer, me)); drop(LINK(me, peer)) :: else fi
    }
    do :: len(answers[me]) > 0 -> answers[me]?_, _; in_flight-- :: else -> break od;
    skip
}

#define HAS_FRAME(from) (len(LINK(from, me)) > 0 && view[from] == view[me])

proctype Member(byte me) {
end:
    do
    :: d_step { MAY_REQUEST(me) ->
        own[me] = NEXT_RANK(me); clock[me] = own[me]; phase[me] = WAITING;
        wanted = wanted | BIT(TRANSFER(own[me])); broadcast(REQUEST); skip }

    :: d_step { MAY_ENTER(me) ->
        if
        :: IS_WITHDRAWN(own[me]) -> release(ABANDON)
        :: else ->
            phase[me] = ENTERED; heard[me] = 0; ask_bank();
            if :: view[me] == epoch -> MUST(exclusion, inside == 0); inside = BIT(own[me]) :: else fi
        fi }

    :: d_step { MAY_SEND_AHEAD(me) ->
#if REACH == 1
        MUST(unreached, false);
#endif
        phase[me] = AHEAD; heard[me] = 0; ask_bank() }

    :: d_step { len(answers[me]) > 0 ->
        answers[me]?rank, is_applied; in_flight--;
        if :: rank == own[me] -> type = (is_applied -> RELEASE : ABANDON); release(type) :: else fi }

    :: d_step { HAS_FRAME(0) -> on_frame(0) }
    :: d_step { HAS_FRAME(1) -> on_frame(1) }
    :: d_step { HAS_FRAME(2) -> on_frame(2) }
    :: d_step { len(applies[me]) > 0 -> on_apply() }
#ifdef VIEW
    :: d_step { view[me] != epoch -> install() }
#endif

    /* The remaining steps are optional: no request may depend on them to be served. */
#ifdef WITHDRAW
    :: d_step { phase[me] == WAITING && !IS_WITHDRAWN(own[me]) -> withdrawn = withdrawn | BIT(TRANSFER(own[me])) }
#endif
    :: d_step { phase[me] == AHEAD && repeats < REPEATS -> repeats++; ask_bank() }
#ifdef SETTLE
    /* One entry at a time, which includes learning of any settled block before the last. */
    :: d_step { view[me] == epoch && (queue[me] & (BIT(last + 1) - 1)) != 0 -> queue[me] = queue[me] & (queue[me] - 1) }
#endif
#ifdef DRIFT
    /* Other events move a clock too, so a RELEASE can be later than a request that its sender has not seen. */
    :: d_step { own[me] != 0 && clock[me] < N -> clock[me]++ }
#endif
    od
}

#define IS_IDLE(m) (view[m] == epoch && !MAY_REQUEST(m) && !MAY_ENTER(m) && !MAY_SEND_AHEAD(m))

inline choose(m) {
    if
    :: kind[m] = PIPELINES
#ifdef MIXED
    :: kind[m] = STRICT
    :: kind[m] = REPLIES
#endif
    fi
}

init {
    atomic { choose(0); choose(1); choose(2); run Member(0); run Member(1); run Member(2) };
end:
    do
    :: d_step { in_flight == 0 && IS_IDLE(0) && IS_IDLE(1) && IS_IDLE(2) ->
        MUST(every_request_served, (wanted & ~(paid | withdrawn)) == 0 && own[0] + own[1] + own[2] == 0) }
#ifdef VIEW
    :: d_step { epoch == 0 ->
        epoch = 1; inside = 0;
#ifndef KEEPHELD
        for (slot : 0 .. N - 1) { held[slot] = 0; held_after[slot] = 0 }
#endif
        skip }
#endif
    od
}
