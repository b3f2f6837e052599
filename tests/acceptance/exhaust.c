// SPDX-License-Identifier: Apache-2.0
// Uses up one resource inside a test's pod, and prints how much it got. usage: exhaust processes | exhaust flows ADDRESS
#include <arpa/inet.h>
#include <stdio.h>
#include <unistd.h>

enum { MAX_PROCESSES = 8192, HOLD_SECONDS = 600, SOCKETS = 5, PORTS = 60000 };

static int processes(void) {
    int count = 0;
    for (pid_t child; count < MAX_PROCESSES && (child = fork()) >= 0; count++) {
        if (child == 0) {
            closefrom(0);
            _exit(sleep(HOLD_SECONDS));
        }
    }
    return count;
}

static int flows(const char *address) {
    struct sockaddr_in peer = {.sin_family = AF_INET, .sin_addr.s_addr = inet_addr(address)};
    int count = 0;
    for (int i = 0; i < SOCKETS; i++) {
        int source = socket(AF_INET, SOCK_DGRAM, 0);
        for (int port = 1; port <= PORTS; port++) {
            peer.sin_port = htons(port);
            count += sendto(source, "x", 1, 0, (struct sockaddr *)&peer, sizeof peer) == 1;
        }
    }
    return count;
}

int main(int argc, char **argv) {
    printf("%d\n", argc > 2 ? flows(argv[2]) : processes());
}
