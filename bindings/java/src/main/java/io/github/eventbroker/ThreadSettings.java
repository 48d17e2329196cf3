package io.github.eventbroker;

/**
 * Undoes a handler's changes to the name, the priority and the context class loader of its thread, so that they do not
 * reach the next call. A thread reuses its object, because these calls must also work when the heap is full.
 */
final class ThreadSettings {
    private String name;
    private int priority;
    private ClassLoader loader;

    /** Notes the settings of the current thread. */
    void save() {
        Thread thread = Thread.currentThread();
        name = thread.getName();
        priority = thread.getPriority();
        loader = thread.getContextClassLoader();
    }

    /** Gives the current thread the saved settings. It compares first, because two of the setters call the system. */
    void restore() {
        Thread thread = Thread.currentThread();
        if (!thread.getName().equals(name)) {
            thread.setName(name);
        }
        if (thread.getPriority() != priority) {
            thread.setPriority(priority);
        }
        thread.setContextClassLoader(loader);
    }
}
