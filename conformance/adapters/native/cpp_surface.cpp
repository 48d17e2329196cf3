// cpp_surface.cpp - the surface "cpp" calls the classes of the C++ binding.
#include "adapter.hpp"

#include <iostream>
#include <string_view>

namespace adapter {

const std::string surface_name = "cpp";
const std::map<std::string, std::string> error_names = {{"invalid_argument", "std::invalid_argument"},
                                                        {"timed_out", "eventbroker::timed_out_error"},
                                                        {"full", "eventbroker::full_error"},
                                                        {"closed", "eventbroker::closed_error"}};

namespace {

/// Takes the log entries out of what is written to std::cerr, and passes on the rest.
class LogReader : public std::streambuf {
    std::streamsize xsputn(const char *data, std::streamsize size) override {
        constexpr std::string_view prefix = "eventbroker: ";
        const std::string_view line(data, static_cast<std::size_t>(size));
        if (line.substr(0, prefix.size()) != prefix || line.back() != '\n') {
            return original_->sputn(data, size);
        }
        add_to_log(std::string(line.substr(prefix.size(), line.size() - prefix.size() - 1)));
        return size;
    }

    int_type overflow(int_type c) override { return original_->sputc(traits_type::to_char_type(c)); }

    std::streambuf *const original_ = std::cerr.rdbuf(this);

  public:
    ~LogReader() override { std::cerr.rdbuf(original_); }
} log_reader;

} // namespace

} // namespace adapter
