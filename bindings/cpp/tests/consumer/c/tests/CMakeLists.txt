# The only folder of the C project that enables C++. It asks for an older standard than the binding needs.
project(tests LANGUAGES CXX)
set(CMAKE_CXX_STANDARD 11)
add_executable(cpp_consumer ../../cpp/main.cpp)
target_link_libraries(cpp_consumer PRIVATE eventbroker::eventbroker)
