// Processes, files and shared libraries on Linux and macOS.
#pragma once

#include <gtest/gtest.h>

#include <dlfcn.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <string>

constexpr const char *no_fork = nullptr;
constexpr const char *no_full_disk = nullptr;
constexpr const char *no_removal_of_open_files = nullptr;
constexpr const char *no_shared_definitions = nullptr;

/// Runs test in a forked child, for at most a minute, and returns its exit code.
template <typename Test>
int in_child(Test test) {
    const pid_t child = fork();
    if (child == 0) {
        alarm(60);
        test();
        _exit(testing::Test::HasFailure() ? 1 : 0);
    }
    int status = 0;
    waitpid(child, &status, 0);
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

/// While it exists, no file can grow, as if the disk were full.
class FullDisk {
  public:
    FullDisk() {
        std::signal(SIGXFSZ, SIG_IGN);
        ::getrlimit(RLIMIT_FSIZE, &before_);
        const rlimit none{0, before_.rlim_max};
        ::setrlimit(RLIMIT_FSIZE, &none);
    }
    FullDisk(const FullDisk &) = delete;
    FullDisk &operator=(const FullDisk &) = delete;
    ~FullDisk() { ::setrlimit(RLIMIT_FSIZE, &before_); }

  private:
    rlimit before_{};
};

/// Creates a temporary folder, and returns its path.
inline std::string new_folder() {
    std::string name = testing::TempDir() + "eventbroker-XXXXXX";
    return ::mkdtemp(name.data());
}

/// Returns a function of the library, even if the program has its own with that name.
inline void *library_function(const char *name) { return dlsym(RTLD_NEXT, name); }
