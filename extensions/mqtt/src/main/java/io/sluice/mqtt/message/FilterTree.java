/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.message;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds the subscribers of a topic without looking at the filters that cannot match it. Not thread-safe.
 *
 * <p>In a fleet, most levels have one child or one subscriber, so a level gets a map or a set only for a second one.
 *
 * @param <S> a subscriber, compared with {@code equals}
 */
public final class FilterTree<S> {
    private final Level<S> root = new Level<>(null, "");

    private static final class Level<S> {
        final Level<S> parent;
        final String name;
        Level<S> onlyChild;
        Map<String, Level<S>> children;
        S onlySubscriber;
        Set<S> subscribers;

        Level(Level<S> parent, String name) {
            this.parent = parent;
            this.name = name;
        }

        Level<S> child(String childName) {
            if (children != null) {
                return children.get(childName);
            }
            return onlyChild != null && onlyChild.name.equals(childName) ? onlyChild : null;
        }

        Level<S> addChild(String childName) {
            Level<S> child = new Level<>(this, childName);
            if (onlyChild != null) {
                children = new HashMap<>(4);
                children.put(onlyChild.name, onlyChild);
                onlyChild = null;
            }
            if (children == null) {
                onlyChild = child;
            } else {
                children.put(childName, child);
            }
            return child;
        }

        void removeChild(Level<S> child) {
            onlyChild = null;
            if (children != null) {
                children.remove(child.name);
                if (children.size() == 1) {
                    onlyChild = children.values().iterator().next();
                    children = null;
                }
            }
        }

        void subscribe(S subscriber) {
            if (onlySubscriber != null && !onlySubscriber.equals(subscriber)) {
                subscribers = new HashSet<>(4);
                subscribers.add(onlySubscriber);
                onlySubscriber = null;
            }
            if (subscribers == null) {
                onlySubscriber = subscriber;
            } else {
                subscribers.add(subscriber);
            }
        }

        void unsubscribe(S subscriber) {
            if (subscriber.equals(onlySubscriber)) {
                onlySubscriber = null;
            } else if (subscribers != null && subscribers.remove(subscriber) && subscribers.size() == 1) {
                onlySubscriber = subscribers.iterator().next();
                subscribers = null;
            }
        }

        boolean isEmpty() {
            return onlyChild == null && children == null && onlySubscriber == null && subscribers == null;
        }
    }

    /** Does nothing if the subscriber has this filter already. */
    public void add(TopicFilter filter, S subscriber) {
        Level<S> level = root;
        for (String name : filter.text().split("/", -1)) {
            Level<S> child = level.child(name);
            level = child == null ? level.addChild(name) : child;
        }
        level.subscribe(subscriber);
    }

    /** Does nothing if the subscriber does not have this filter. */
    public void remove(TopicFilter filter, S subscriber) {
        Level<S> level = root;
        for (String name : filter.text().split("/", -1)) {
            level = level.child(name);
            if (level == null) {
                return;
            }
        }
        level.unsubscribe(subscriber);
        for (; level != root && level.isEmpty(); level = level.parent) {
            level.parent.removeChild(level);
        }
    }

    /**
     * Reports a subscriber once for each of its filters that matches.
     *
     * @param topic a valid topic name
     * @param found may change the tree, which has no effect on this call
     */
    public void match(String topic, Consumer<? super S> found) {
        List<S> matches = new ArrayList<>();
        descend(root, topic, 0, matches);
        matches.forEach(found);
    }

    public boolean isEmpty() {
        return root.isEmpty();
    }

    /** Recurses only for {@code +}, so the depth is at most the number of wildcards in one filter. */
    private void descend(Level<S> first, String topic, int firstStart, List<S> matches) {
        Level<S> level = first;
        int start = firstStart;
        while (level != null) {
            boolean wildcardsMatch = level != root || !topic.startsWith("$");
            if (wildcardsMatch) {
                collect(level.child("#"), matches);
            }
            if (start > topic.length()) {
                collect(level, matches);
                return;
            }
            int slash = topic.indexOf('/', start);
            int end = slash < 0 ? topic.length() : slash;
            if (wildcardsMatch) {
                descend(level.child("+"), topic, end + 1, matches);
            }
            level = level.child(topic.substring(start, end));
            start = end + 1;
        }
    }

    private void collect(Level<S> level, List<S> matches) {
        if (level != null && level.onlySubscriber != null) {
            matches.add(level.onlySubscriber);
        } else if (level != null && level.subscribers != null) {
            matches.addAll(level.subscribers);
        }
    }
}
