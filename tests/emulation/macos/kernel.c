// Preloaded on Linux, this imitates two behaviors of the macOS kernel. check.c tests both.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <sys/file.h>
#include <sys/wait.h>

static int (*linux_flock)(int, int);
static int (*linux_waitid)(idtype_t, id_t, siginfo_t *, int);

__attribute__((constructor)) static void find_originals(void)
{
    linux_flock = dlsym(RTLD_NEXT, "flock");
    linux_waitid = dlsym(RTLD_NEXT, "waitid");
}

// Unlike F_GETLK, F_OFD_GETLK also reports the record locks of the calling process.
static bool has_conflicting_record_lock(int file, bool exclusive)
{
    struct flock whole_file = {.l_type = exclusive ? F_WRLCK : F_RDLCK, .l_whence = SEEK_SET, .l_start = 0, .l_len = 0};
    return fcntl(file, F_OFD_GETLK, &whole_file) != -1 && whole_file.l_type != F_UNLCK;
}

// macOS keeps flock and fcntl locks in one list, so they conflict. .NET calls flock whenever it opens a file, and
// SQLite locks with fcntl. A blocking call would wait on macOS, but .NET makes none.
int flock(int file, int operation)
{
    if ((operation & (LOCK_SH | LOCK_EX)) && has_conflicting_record_lock(file, operation & LOCK_EX)) {
        errno = EWOULDBLOCK;
        return -1;
    }
    return linux_flock(file, operation);
}

// macOS reports a stopped child even to a caller that asks only for children that have exited.
int waitid(idtype_t kind, id_t id, siginfo_t *child, int options)
{
    return linux_waitid(kind, id, child, options | WSTOPPED);
}
