// cpp_surface.cpp - the surface "cpp" calls the classes of the C++ binding.
#include "adapter.hpp"

namespace adapter {

const std::string surface_name = "cpp";
const std::map<std::string, std::string> error_names = {{"invalid_argument", "std::invalid_argument"},
                                                        {"timed_out", "eventbroker::timed_out_error"},
                                                        {"full", "eventbroker::full_error"},
                                                        {"closed", "eventbroker::closed_error"}};

} // namespace adapter
