/// receipt.hpp - Receipt: what EventBroker::send returns.
#pragma once

#include <eventbroker.h>
#include <eventbroker/error.hpp>
#include <eventbroker/frame.hpp>

#include <cstddef>
#include <cstdint>
#include <ostream>
#include <vector>

namespace eventbroker {
inline namespace EVENTBROKER_RELEASE {

/// The result of sending a record. To send a duplicate again, call EventBroker::forget first, or use the option
/// latest.
struct Receipt {
    std::int64_t partition;
    std::int64_t offset; ///< delayed_offset if the record was delayed
    bool duplicate;      ///< nothing has changed, and the position comes from the first send with this id
};

[[nodiscard]] inline bool operator==(const Receipt &a, const Receipt &b) {
    return a.partition == b.partition && a.offset == b.offset && a.duplicate == b.duplicate;
}

/// Prints Receipt(0, 17), or Receipt(0, 17, duplicate).
inline std::ostream &operator<<(std::ostream &out, const Receipt &receipt) {
    return out << "Receipt(" << receipt.partition << ", " << receipt.offset
               << (receipt.duplicate ? ", duplicate)" : ")");
}

namespace detail {

inline Receipt read_receipt(const eb_event_receipt &written) noexcept {
    return {written.partition, written.offset, written.duplicate == 1};
}

/// Returns the count receipts that write(receipts) writes.
template <typename Write>
std::vector<Receipt> read_receipts(std::size_t count, Write write) {
    // Allocates before the call: otherwise std::bad_alloc could hide that the records are published.
    std::vector<Receipt> receipts(count);
    Scratch<eb_event_receipt, 16> written(count);
    check(write(written.data()));
    for (std::size_t i = 0; i < count; ++i) {
        receipts[i] = read_receipt(written.data()[i]);
    }
    return receipts;
}

} // namespace detail
} // namespace EVENTBROKER_RELEASE
} // namespace eventbroker
