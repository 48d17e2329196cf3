package adapter;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;

/** The rules of a handler, which say what it does with each payload. */
final class Rules {
    private final List<JsonObject> rules;
    private final int[] used;

    Rules(List<JsonObject> rules) {
        this.rules = rules;
        used = new int[rules.size()];
    }

    /** Returns whether the rule has this word as its result. */
    static boolean ends(JsonObject rule, String word) {
        return new JsonPrimitive(word).equals(rule.get("ret"));
    }

    /** Returns the rule's result as a word. */
    static String result(JsonObject rule) {
        return rule.get("ret") instanceof JsonPrimitive ret ? ret.getAsString() : "true";
    }

    /** Returns the first rule that matches and is not used up, or else an empty rule. */
    synchronized JsonObject choose(String payload) {
        for (int i = 0; i < used.length; i++) {
            JsonObject rule = rules.get(i);
            boolean matches = !rule.has("match") || payload.equals(Arguments.string(rule.get("match")));
            if (matches && (!rule.has("times") || used[i]++ < rule.get("times").getAsInt())) {
                return rule;
            }
        }
        return new JsonObject();
    }
}
