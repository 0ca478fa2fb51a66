/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;

/**
 * An immutable map in the order of its keys. A changed copy shares all but O(log n) nodes with the original, so a table
 * can publish a map for each change. It is a treap: a search tree by key, and a heap by random priority.
 */
final class PersistentMap<V> extends AbstractMap<String, V> {
    private record Node<V>(String key, V value, int priority, Node<V> left, Node<V> right) {
        Node<V> withLeft(Node<V> child) {
            return new Node<>(key, value, priority, child, right);
        }

        Node<V> withRight(Node<V> child) {
            return new Node<>(key, value, priority, left, child);
        }
    }

    private final Node<V> root;
    private final int size;

    PersistentMap() {
        this(null, 0);
    }

    private PersistentMap(Node<V> root, int size) {
        this.root = root;
        this.size = size;
    }

    /** The priority must be random, or the tree loses its balance. */
    PersistentMap<V> with(String key, V value, int priority) {
        return new PersistentMap<>(insert(root, key, value, priority), containsKey(key) ? size : size + 1);
    }

    PersistentMap<V> without(String key) {
        return containsKey(key) ? new PersistentMap<>(delete(root, key), size - 1) : this;
    }

    private Node<V> insert(Node<V> node, String key, V value, int priority) {
        if (node == null) {
            return new Node<>(key, value, priority, null, null);
        }
        int order = key.compareTo(node.key);
        if (order < 0) {
            Node<V> left = insert(node.left, key, value, priority);
            return left.priority > node.priority ? left.withRight(node.withLeft(left.right)) : node.withLeft(left);
        } else if (order > 0) {
            Node<V> right = insert(node.right, key, value, priority);
            return right.priority > node.priority ? right.withLeft(node.withRight(right.left)) : node.withRight(right);
        }
        return new Node<>(key, value, node.priority, node.left, node.right);
    }

    private Node<V> delete(Node<V> node, String key) {
        int order = key.compareTo(node.key);
        if (order == 0) {
            return join(node.left, node.right);
        }
        return order < 0 ? node.withLeft(delete(node.left, key)) : node.withRight(delete(node.right, key));
    }

    private Node<V> join(Node<V> lower, Node<V> higher) {
        if (lower == null || higher == null) {
            return lower == null ? higher : lower;
        }
        return lower.priority > higher.priority
                ? lower.withRight(join(lower.right, higher))
                : higher.withLeft(join(lower, higher.left));
    }

    @Override
    public V get(Object key) {
        Node<V> node = root;
        while (node != null && key instanceof String text) {
            int order = text.compareTo(node.key);
            if (order == 0) {
                return node.value;
            }
            node = order < 0 ? node.left : node.right;
        }
        return null;
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public Set<Map.Entry<String, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return size;
            }

            @Override
            public Iterator<Map.Entry<String, V>> iterator() {
                return new InOrder<>(root);
            }
        };
    }

    private static final class InOrder<V> implements Iterator<Map.Entry<String, V>> {
        private final Deque<Node<V>> path = new ArrayDeque<>();

        InOrder(Node<V> root) {
            descend(root);
        }

        private void descend(Node<V> from) {
            for (Node<V> node = from; node != null; node = node.left) {
                path.push(node);
            }
        }

        @Override
        public boolean hasNext() {
            return !path.isEmpty();
        }

        @Override
        public Map.Entry<String, V> next() {
            Node<V> node = path.pop();
            descend(node.right);
            return Map.entry(node.key, node.value);
        }
    }
}
