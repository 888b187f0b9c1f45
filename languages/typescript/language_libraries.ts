/**
 * TypeScript's libraries for learners' programs: only the language itself, without browser or
 * server APIs.
 */
export const LANGUAGE_LIBRARIES = ["es2024", "es2025.collection", "es2025.iterator"];
