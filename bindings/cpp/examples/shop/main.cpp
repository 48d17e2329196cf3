// The application of the tutorial. "shop NUMBER CUSTOMER ITEM" takes an order, and "shop work" runs the worker.
#include "shop.hpp"
#include "worker.hpp"

#include <cstdlib>
#include <iostream>

int main(int argc, char **argv) try {
    const bool is_worker = argc == 2 && std::string(argv[1]) == "work";
    if (!is_worker && argc != 4) {
        throw std::invalid_argument("usage: shop NUMBER CUSTOMER ITEM, or shop work");
    }
    const char *address = std::getenv("BROKER");
    const auto b = shop::connect(address != nullptr ? address : "shop.db");
    if (is_worker) {
        shop::work(b);
    } else {
        shop::print(shop::checkout(*b, argv[1], argv[2], argv[3]).duplicate ? "duplicate" : "accepted");
    }
} catch (const std::exception &error) {
    std::cerr << error.what() << '\n';
    return 1;
}
