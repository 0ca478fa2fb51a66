/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.io.Inet;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies the limits for one address to a port that Akka binds itself. There, only a socket option sees each connection.
 * It can't answer, because the protocol is not known yet. Any thread.
 */
final class SocketAdmission extends Inet.AbstractSocketOption {
    private record Admitted(InetAddress address, Socket socket) {}

    private final Admission admission;
    private final List<Admitted> open = new ArrayList<>();

    SocketAdmission(Admission admission) {
        this.admission = admission;
    }

    @Override
    public synchronized void afterConnect(Socket socket) {
        InetAddress address = socket.getInetAddress();
        open.removeIf(other -> other.socket().isClosed());
        long others =
                open.stream().filter(other -> other.address().equals(address)).count();
        if (admission.check(address, (int) others + 1) == null) {
            open.add(new Admitted(address, socket));
            return;
        }
        try {
            // Akka closes it when it reads the end. It would log an error for a socket that is closed already.
            socket.shutdownOutput();
            socket.shutdownInput();
        } catch (IOException gone) {
            // the client was faster
        }
    }
}
