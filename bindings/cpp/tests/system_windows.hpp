// The names of system_unix.hpp on Windows.
#pragma once

#include <gtest/gtest.h>

#include <windows.h> // with all its macros, because programs include it before our headers

#include <filesystem>
#include <string>

constexpr const char *no_fork = "Windows has no fork";
constexpr const char *no_full_disk = "Windows cannot limit the size of a process's files";
constexpr const char *no_removal_of_open_files = "Windows removes no open file";
constexpr const char *no_shared_definitions = "each DLL has its own inline variables and type_info";

template <typename Test>
int in_child(Test) {
    return -1;
}

struct [[maybe_unused]] FullDisk {};

inline std::string new_folder() {
    for (DWORD number = GetCurrentProcessId();; ++number) {
        const std::string name = testing::TempDir() + "eventbroker-" + std::to_string(number);
        if (std::filesystem::create_directory(name)) {
            return name;
        }
    }
}

inline void *library_function(const char *name) {
    return reinterpret_cast<void *>(GetProcAddress(GetModuleHandleA("eventbroker-2.dll"), name));
}
