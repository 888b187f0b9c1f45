/** The hidden field by which the site recognizes a form that is sent twice. */
export const FORM_KEY_FIELD = "idempotency-key";
