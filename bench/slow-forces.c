/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A library for LD_PRELOAD that makes the disk force like a cloud volume: each force takes 2 ms longer, and six run at a
 * time, which is 3,000 a second. Each force adds a byte to the file that FORCES_FILE names.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <semaphore.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static sem_t slots;
static int counter = -1;

__attribute__((constructor)) static void start(void) {
    sem_init(&slots, 0, 6);
    const char *file = getenv("FORCES_FILE");
    if (file != NULL) {
        counter = open(file, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644);
    }
}

static int force(long call, int fd) {
    struct timespec left = {0, 2000000};
    while (sem_wait(&slots) != 0) {
    }
    prctl(PR_SET_TIMERSLACK, 1);
    while (nanosleep(&left, &left) != 0) {
    }
    int result = (int) syscall(call, fd);
    int error = errno;
    sem_post(&slots);
    if (counter >= 0 && write(counter, ".", 1) != 1) {
        abort();
    }
    errno = error;
    return result;
}

int fsync(int fd) {
    return force(SYS_fsync, fd);
}

int fdatasync(int fd) {
    return force(SYS_fdatasync, fd);
}
