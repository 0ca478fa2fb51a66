/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.ArrayList;
import java.util.List;

/** What happened in a simulation. It becomes text only for a failure, because printing every frame costs more than the simulation. */
final class History {
    private final List<Object> parts = new ArrayList<>();

    void sent(ClientFrame frame) {
        add("-> ", frame);
    }

    void received(ServerFrame frame) {
        add("<- ", frame);
    }

    void lost() {
        parts.add("lost\n");
    }

    private void add(String direction, Object frame) {
        parts.add(direction);
        parts.add(frame);
        parts.add("\n");
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (Object part : parts) {
            text.append(part);
        }
        return text.toString();
    }
}
