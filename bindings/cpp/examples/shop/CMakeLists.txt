# The shop of the tutorial. It needs nlohmann/json, and GoogleTest for its tests.
#
#   cmake -B build && cmake --build build && build/shop_test
cmake_minimum_required(VERSION 4.4)
project(shop CXX)
set(CMAKE_CXX_STANDARD 23)
add_subdirectory(../.. eventbroker) # in your own project, name the checkout as in ../../README.md
find_package(nlohmann_json REQUIRED)
find_package(GTest REQUIRED)
link_libraries(eventbroker::eventbroker nlohmann_json::nlohmann_json)
add_executable(shop main.cpp)
add_executable(shop_test shop_test.cpp)
target_link_libraries(shop_test GTest::gtest_main)
eventbroker_copy_dll(shop)
