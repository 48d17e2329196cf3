# A C project that uses the installed library, without a C++ compiler.
cmake_minimum_required(VERSION 4.4)
project(consumer LANGUAGES C)
find_package(eventbroker 0.1 REQUIRED)
add_executable(consumer main.c)
target_link_libraries(consumer PRIVATE eventbroker::eventbroker)
eventbroker_copy_dll(consumer)
