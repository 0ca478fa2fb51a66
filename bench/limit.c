/* SPDX-License-Identifier: Apache-2.0 */
/*
 * The least that a broker can do for the light client of peers.sh. It copies each Produce request from the socket to a
 * file, and answers each Fetch with one sendfile. It checks nothing, keeps no index, and answers with zeros.
 * Each connection has its own thread and its own file.
 *
 * Usage: limit PORT FOLDER
 */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <pthread.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <unistd.h>

enum { REQUEST_BYTES_MAX = 1 << 20, HEAD_BYTES = 64, PRODUCE = 0 };

static const char *folder;

static uint32_t int_at(const char *bytes) {
    uint32_t value;
    memcpy(&value, bytes, sizeof value);
    return ntohl(value);
}

static int answer(int client, uint32_t record_bytes) {
    uint32_t head[HEAD_BYTES / 4] = {htonl(HEAD_BYTES - 4 + record_bytes)};
    return send(client, head, HEAD_BYTES, record_bytes > 0 ? MSG_MORE : 0) == HEAD_BYTES;
}

static void *serve(void *argument) {
    int client = (int) (intptr_t) argument;
    int file = open(folder, O_TMPFILE | O_RDWR, 0600);
    char *request = malloc(REQUEST_BYTES_MAX);
    off_t written = 0, read_at = 0;
    int ok = file >= 0 && request != NULL;
    while (ok && recv(client, request, 4, MSG_WAITALL) == 4) {
        ssize_t size = int_at(request);
        if (size < 4 || size > REQUEST_BYTES_MAX || recv(client, request, size, MSG_WAITALL) != size) {
            break;
        }
        if (int_at(request) >> 16 == PRODUCE) {
            ok = write(file, request, size) == size && answer(client, 0);
            written += size;
        } else {
            ssize_t wanted = int_at(request + size - 4); /* the last field of the request */
            read_at = read_at + wanted > written ? 0 : read_at;
            ok = answer(client, wanted) && sendfile(client, file, &read_at, wanted) == wanted;
        }
    }
    free(request);
    close(file);
    close(client);
    return NULL;
}

int main(int count, char **arguments) {
    if (count != 3) {
        fputs("usage: limit PORT FOLDER\n", stderr);
        return 2;
    }
    folder = arguments[2];
    struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_port = htons(atoi(arguments[1])), .sin_addr = {htonl(INADDR_LOOPBACK)}};
    int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1;
    setsockopt(listener, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    if (bind(listener, (struct sockaddr *) &address, sizeof address) != 0 || listen(listener, 16) != 0) {
        perror("limit: can't listen");
        return 1;
    }
    for (int client; (client = accept(listener, NULL, NULL)) >= 0;) {
        pthread_t thread;
        if (pthread_create(&thread, NULL, serve, (void *) (intptr_t) client) != 0) {
            break;
        }
        pthread_detach(thread);
    }
    perror("limit: can't accept a connection");
    return 1;
}
