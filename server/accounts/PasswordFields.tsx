import { type AuthError, PASSWORD_LENGTH_MIN } from "./accounts.ts";
import { TextField } from "@/components/Field.tsx";

interface FieldProps {
  readonly authError: AuthError | undefined;
  readonly label?: string;
}

/** Input for the e-mail address used to sign in. */
export function EmailField({ authError, hint, value }: FieldProps & {
  /** Additional hint. */
  readonly hint?: string;
  readonly value: string;
}) {
  return (
    <TextField
      label="E-mail address"
      name="email"
      type="email"
      required
      autocomplete="username"
      value={value}
      hint={hint}
      error={errorOfField(authError, "email")}
    />
  );
}

/** Input for a new password. */
export function NewPasswordField(
  { authError, label = "New password" }: FieldProps,
) {
  return (
    <TextField
      label={label}
      name="password"
      type="password"
      required
      autocomplete="new-password"
      hint={`${PASSWORD_LENGTH_MIN} characters or more. Several random words make a good password.`}
      error={errorOfField(authError, "password")}
    />
  );
}

/** Returns the error message for a form field. */
export function errorOfField(
  authError: AuthError | undefined,
  field: AuthError["field"],
): string | undefined {
  return authError?.field === field ? authError?.message : undefined;
}
