// Connects broker.mjs to the conformance kit: conform run --profile core --adapter node='node adapter.mjs'

import { EventBroker } from "./broker.mjs";

/** @typedef {[operation: string, ...args: any[]]} Call */
/** @typedef {{ hello: object } | { id: number, new: [number], threads: Call[][] }} Request */

const OPERATIONS = /** @type {const} */ (["create", "join", "leave", "publish", "poll", "ack", "retry"]);
const HELLO = {
    protocol: 1,
    surface: "node",
    runtime: `Node.js ${process.versions.node}`,
    systems: ["event"],
    features: ["null_strings", "long_integers", "wide_integers"],
    errors: { invalid_argument: "InvalidArgumentError" },
    serial: true,
};

if (!("rawJSON" in JSON) || typeof JSON.rawJSON !== "function") {
    console.error(`This adapter needs Node.js 26 or later, but this is ${process.version}.`);
    process.exit(1);
}
const { rawJSON } = JSON;

/** @type {(key: string, value: unknown, context?: { source: string }) => unknown} */
function decodeInteger(_key, value, context) {
    // JSON.parse rounds above 2^53, but the source text has every digit.
    return context && typeof value === "number" && !Number.isSafeInteger(value) ? BigInt(context.source) : value;
}

/** @type {(key: string, value: unknown) => unknown} */
function encodeInteger(_key, value) {
    return typeof value === "bigint" ? rawJSON(String(value)) : value;
}

/** @type {(error: unknown) => object} */
function encodeError(error) {
    return error instanceof Error ? { error: error.name, message: error.message } : { error: typeof error };
}

/** @type {(value: unknown) => void} */
function overwrite(value) {
    // A result belongs to the caller, so this must not change the broker. Reflect.set ignores a frozen object.
    if (value instanceof Object) {
        for (const [key, field] of Object.entries(value)) {
            overwrite(field);
            Reflect.set(value, key, null);
        }
    }
}

/** @type {(broker: EventBroker, call: Call) => object} */
function call(broker, [name, ...args]) {
    try {
        const operation = OPERATIONS.find((known) => known === name);
        // JavaScript ignores extra arguments, so the adapter has to count them.
        if (!operation || args.length !== broker[operation].length) {
            throw new TypeError(`no operation ${name} with ${args.length} arguments`);
        }
        if (operation === "ack" || operation === "retry") {
            // The broker takes even a small offset as a bigint.
            args[4] = BigInt(args[4]);
        }
        const result = Reflect.apply(broker[operation], broker, args);
        const ok = structuredClone(result);
        overwrite(result);
        return { ok };
    } catch (error) {
        return encodeError(error);
    }
}

/** @type {(request: Request) => object} */
function answer(request) {
    if ("hello" in request) {
        return { hello: HELLO };
    }
    let broker;
    try {
        broker = new EventBroker(...request.new);
    } catch (error) {
        return { id: request.id, new: encodeError(error), results: [] };
    }
    return { id: request.id, results: request.threads.map((thread) => thread.map((each) => call(broker, each))) };
}

// This loop replaces node:readline, which also splits lines at U+2028. A payload may contain that character.
let pending = "";
for await (const chunk of process.stdin.setEncoding("utf8")) {
    const lines = (pending + chunk).split("\n");
    pending = lines.pop() ?? "";
    for (const line of lines) {
        const request = JSON.parse(line, decodeInteger);
        console.log(JSON.stringify(answer(request), encodeInteger));
    }
}
