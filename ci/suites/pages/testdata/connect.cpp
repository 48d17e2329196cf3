#include <eventbroker/broker.hpp>

#include <iostream>

int main() {
    // BLOCK
    std::cout << b.create("orders", 1) << '\n';
}
