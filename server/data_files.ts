/** Names of the files in the data folder. A backup needs them without the code that uses them. */

/** The SQLite database. */
export const DATABASE_FILE = "truthlab.sqlite";

/** Has the key that signs cookies and tickets. */
export const SIGNING_KEY_FILE = "session.key";

/** Has the key that signs messages to learning platforms. */
export const LTI_KEY_FILE = "platforms.key";

/** Has the hash of the instructor's token, and its expiry time if it has one. */
export const INSTRUCTOR_TOKEN_FILE = "instructor.sha256";
