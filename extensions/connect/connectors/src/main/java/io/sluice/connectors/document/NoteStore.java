/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.document;

import java.util.List;
import java.util.Map;

/** The index or collection of the notes. All tasks share it, and it outlives them. */
public interface NoteStore {
    String NAME = "sluice_notes";
    int MAX_FOUND = 1_000;

    /** Returns false if the server does not allow it. Otherwise the next search finds the note. */
    boolean add(Note note);

    /** Returns up to {@link #MAX_FOUND} notes with these values, and none if the server does not allow it. */
    List<Note> find(Map<String, String> values);

    void remove(Map<String, String> values);
}
