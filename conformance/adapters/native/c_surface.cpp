// c_surface.cpp - the surface "c" calls the functions of the C interface.
#include "adapter.hpp"

namespace adapter {

const std::string surface_name = "c";
const std::map<std::string, std::string> error_names = {{"invalid_argument", "EB_INVALID_ARGUMENT"},
                                                        {"timed_out", "EB_TIMED_OUT"},
                                                        {"full", "EB_FULL"},
                                                        {"closed", "EB_CLOSED"}};

} // namespace adapter
