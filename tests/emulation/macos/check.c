// Fails unless it runs as an ordinary user, with the temporary folder behind a link and kernel.c in effect.
#define _GNU_SOURCE
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/wait.h>
#include <unistd.h>

static void require(bool condition, const char *problem)
{
    if (!condition) {
        fprintf(stderr, "%s\n", problem);
        exit(1);
    }
}

static bool is_behind_link(const char *folder)
{
    char real[PATH_MAX + 1];
    if (folder == NULL || realpath(folder, real) == NULL) {
        return false;
    }
    return strcmp(folder, real) != 0 && strcmp(folder, strcat(real, "/")) != 0;
}

static bool locks_conflict(void)
{
    FILE *file = tmpfile();
    require(file != NULL && lockf(fileno(file), F_TLOCK, 0) == 0, "cannot lock a temporary file");
    return flock(fileno(file), LOCK_SH | LOCK_NB) != 0;
}

static bool reports_stopped_child(void)
{
    pid_t child = fork();
    require(child != -1, "cannot start a child process");
    if (child == 0) {
        raise(SIGSTOP);
        _exit(0);
    }

    siginfo_t stopped, reported = {0};
    waitid(P_PID, child, &stopped, WSTOPPED | WNOWAIT);
    waitid(P_PID, child, &reported, WEXITED | WNOHANG | WNOWAIT);
    kill(child, SIGKILL);
    waitpid(child, NULL, 0);
    return reported.si_pid == child;
}

int main(void)
{
    require(geteuid() != 0, "the user is root");
    require(is_behind_link(getenv("TMPDIR")), "the temporary folder is not behind a link");
    require(locks_conflict(), "flock ignores an fcntl lock");
    require(reports_stopped_child(), "waitid ignores a stopped child");
    return 0;
}
