// An event broker with only the profile core. It shares no code with the library.
// Every call is atomic because no method yields to the event loop.

/** @typedef {{ topic: string, partition: number, offset: bigint, payload: string }} BrokerRecord */
/** @typedef {{ firstOffset: bigint, payloads: string[] }} Log The retained records of a partition. */
/** @typedef {{ nextOffset: bigint, inFlight: boolean, owner?: string }} Cursor A group's progress in a partition. */
/** @typedef {{ members: Set<string>, cursors: Cursor[] }} Group */
/** @typedef {{ logs: Log[], groups: Map<string, Group> }} Topic */

// JavaScript has no invalid-argument exception, and bugs throw TypeError and RangeError too.
export class InvalidArgumentError extends Error {
    name = "InvalidArgumentError";
}

export class EventBroker {
    #capacity;
    /** @type {Map<string, Topic>} */
    #topics = new Map();

    /** @param {number} capacityPerPartition */
    constructor(capacityPerPartition) {
        checkRange("capacityPerPartition", capacityPerPartition, 1, 1000);
        this.#capacity = capacityPerPartition;
    }

    /** @type {(topic: string, partitionCount: number) => boolean} */
    create(topic, partitionCount) {
        checkIdentifiers(topic);
        checkRange("partitionCount", partitionCount, 1, 64);
        if (this.#topics.has(topic)) {
            return false;
        }
        const logs = Array.from({ length: partitionCount }, () => ({ firstOffset: 0n, payloads: [] }));
        this.#topics.set(topic, { logs, groups: new Map() });
        return true;
    }

    /** @type {(topic: string, group: string, member: string) => number[]} */
    join(topic, group, member) {
        const { logs, groups } = this.#getTopic(topic);
        checkIdentifiers(group, member);
        let state = groups.get(group);
        if (!state) {
            const cursors = logs.map((log) => ({ nextOffset: log.firstOffset, inFlight: false }));
            state = { members: new Set(), cursors };
            groups.set(group, state);
        }
        state.members.add(member);
        rebalance(state);
        return [...logs.keys()].filter((partition) => state.cursors[partition].owner === member);
    }

    /** @type {(topic: string, group: string, member: string) => boolean} */
    leave(topic, group, member) {
        const { groups } = this.#getTopic(topic);
        checkIdentifiers(group, member);
        const state = groups.get(group);
        if (!state?.members.delete(member)) {
            return false;
        }
        rebalance(state);
        return true;
    }

    /** @type {(topic: string, partition: number, payload: string) => bigint} */
    publish(topic, partition, payload) {
        const { logs } = this.#getTopic(topic);
        checkRange("partition", partition, 0, logs.length - 1);
        if (typeof payload !== "string") {
            throw new InvalidArgumentError("payload must be a string");
        }
        const log = logs[partition];
        if (log.payloads.length >= this.#capacity) {
            return -1n;
        }
        log.payloads.push(payload);
        return log.firstOffset + BigInt(log.payloads.length - 1);
    }

    /** @type {(topic: string, group: string, member: string, maxRecords: number) => BrokerRecord[]} */
    poll(topic, group, member, maxRecords) {
        const { logs, groups } = this.#getTopic(topic);
        checkIdentifiers(group, member);
        checkRange("maxRecords", maxRecords, 1, 64);
        const cursors = groups.get(group)?.cursors ?? [];
        const records = [];
        for (const [partition, cursor] of cursors.entries()) {
            const log = logs[partition];
            const payload = log.payloads.at(Number(cursor.nextOffset - log.firstOffset));
            if (cursor.owner === member && !cursor.inFlight && payload !== undefined && records.length < maxRecords) {
                cursor.inFlight = true;
                records.push({ topic, partition, offset: cursor.nextOffset, payload });
            }
        }
        return records;
    }

    /** @type {(topic: string, group: string, member: string, partition: number, offset: bigint) => boolean} */
    ack(topic, group, member, partition, offset) {
        const cursor = this.#findDelivery(topic, group, member, partition, offset);
        if (!cursor) {
            return false;
        }
        cursor.inFlight = false;
        cursor.nextOffset += 1n;

        // An acknowledgement advances one group by one offset, so it frees at most one record.
        const { logs, groups } = this.#getTopic(topic);
        const log = logs[partition];
        if ([...groups.values()].every((state) => state.cursors[partition].nextOffset > log.firstOffset)) {
            log.payloads.shift();
            log.firstOffset += 1n;
        }
        return true;
    }

    /** @type {(topic: string, group: string, member: string, partition: number, offset: bigint) => boolean} */
    retry(topic, group, member, partition, offset) {
        const cursor = this.#findDelivery(topic, group, member, partition, offset);
        if (!cursor) {
            return false;
        }
        cursor.inFlight = false;
        return true;
    }

    /** @type {(topic: string, group: string, member: string, partition: number, offset: bigint) => Cursor | null} */
    #findDelivery(topic, group, member, partition, offset) {
        const { logs, groups } = this.#getTopic(topic);
        checkIdentifiers(group, member);
        checkRange("partition", partition, 0, logs.length - 1);
        if (typeof offset !== "bigint" || offset < 0n || offset >= 2n ** 63n) {
            throw new InvalidArgumentError("offset must be a bigint from 0 through 2^63 - 1");
        }
        const cursor = groups.get(group)?.cursors[partition];
        return cursor?.inFlight && cursor.owner === member && cursor.nextOffset === offset ? cursor : null;
    }

    /** @type {(name: string) => Topic} */
    #getTopic(name) {
        checkIdentifiers(name);
        const topic = this.#topics.get(name);
        if (!topic) {
            throw new InvalidArgumentError(`unknown topic ${name}`);
        }
        return topic;
    }
}

/** @type {(group: Group) => void} */
function rebalance(group) {
    // The default sort compares code units, which is ASCII order for identifiers.
    const members = [...group.members].sort();
    for (const [partition, cursor] of group.cursors.entries()) {
        const owner = members.length > 0 ? members[partition % members.length] : undefined;
        if (owner !== cursor.owner) {
            cursor.owner = owner;
            cursor.inFlight = false;
        }
    }
}

/** @type {(...identifiers: string[]) => void} */
function checkIdentifiers(...identifiers) {
    for (const identifier of identifiers) {
        if (typeof identifier !== "string" || !/^[A-Za-z0-9_-]{1,64}$/.test(identifier)) {
            throw new InvalidArgumentError("an identifier must contain 1 to 64 ASCII letters, digits, _ or -");
        }
    }
}

/** @type {(name: string, value: number, min: number, max: number) => void} */
function checkRange(name, value, min, max) {
    if (!Number.isInteger(value) || value < min || value > max) {
        throw new InvalidArgumentError(`${name} must be an integer from ${min} through ${max}`);
    }
}
