import type { PlatformClient } from "./platform_client.ts";
import type { LtiToolUrls } from "./registrations.ts";
import { Button } from "@/components/Button.tsx";
import { TextField } from "@/components/Field.tsx";
import type { NewPlatform } from "./platforms.ts";
import type { PlatformTable } from "@/server/db/platform_tables.ts";
import type { FormValues } from "@/server/forms/posted_form.ts";
import type { ReplacedValue } from "@/server/forms/save_form.ts";
import { SeenField } from "@/server/forms/SeenField.tsx";

type FieldName = keyof NewPlatform;

/** Submitted values of the form that connects a learning platform, and error messages by field. */
export interface PlatformDraft {
  readonly values: Readonly<Record<FieldName, string>>;
  readonly errors: Readonly<Partial<Record<FieldName, string>>>;
}

const LABELS: Readonly<Record<FieldName, string>> = {
  name: "Name",
  issuer: "Issuer",
  client_id: "Client ID",
  login_url: "Authentication URL",
  token_url: "Access token URL",
  keys_url: "Public keyset URL",
  deployment_id: "Deployment ID",
  token_audience: "Audience for access tokens",
};
const HINTS: Readonly<Partial<Record<FieldName, string>>> = {
  name: "For example Blackboard",
  deployment_id: "Optional: accept only this one",
  token_audience: "Optional: if it differs from the access token URL",
};
const FIELD_NAMES = Object.keys(LABELS) as FieldName[];
const OPTIONAL_FIELDS: readonly FieldName[] = ["deployment_id", "token_audience"];
const URL_FIELDS: readonly FieldName[] = ["login_url", "token_url", "keys_url"];
const FIELD_LENGTH_MAX = 500;

/** Reads the form. Returns either the platform to store, or the form with error messages. */
export function readPlatformForm(
  readField: (name: string) => string,
  client: Pick<PlatformClient, "check">,
): { platform: NewPlatform } | { draft: PlatformDraft } {
  const values = Object.fromEntries(FIELD_NAMES.map((name) => [name, readField(name)])) as Record<
    FieldName,
    string
  >;
  const errors: Partial<Record<FieldName, string>> = {};
  for (const name of FIELD_NAMES) {
    if (values[name] === "" && !OPTIONAL_FIELDS.includes(name)) {
      errors[name] = "Fill in this field.";
    } else if (values[name].length > FIELD_LENGTH_MAX) errors[name] = "This is too long.";
    else if (URL_FIELDS.includes(name)) {
      errors[name] = errorMessageOf(() => client.check(values[name]));
    }
  }
  if (FIELD_NAMES.some((name) => errors[name] !== undefined)) return { draft: { values, errors } };
  const { deployment_id, token_audience, ...rest } = values;
  return {
    platform: {
      ...rest,
      deployment_id: deployment_id || null,
      token_audience: token_audience || null,
    },
  };
}

/** Returns the settings of platforms as texts, by issuer and client id. */
export function toSeenPlatforms(platforms: readonly NewPlatform[]): FormValues {
  return Object.fromEntries(platforms.map((each) => [namePlatform(each), describePlatform(each)]));
}

/** Returns what adding or removing a platform would replace. */
export function toReplacedPlatform(
  stored: PlatformTable | undefined,
  typed: NewPlatform | undefined,
): ReplacedValue[] {
  if (stored === undefined) return [];
  return [{
    name: namePlatform(stored),
    label: stored.name,
    stored: describePlatform(stored),
    typed: typed === undefined ? "Removed" : describePlatform(typed),
    log: { actions: ["platform.add"], subject: stored.id },
  }];
}

function namePlatform({ issuer, client_id }: NewPlatform): string {
  return `${issuer} ${client_id}`;
}

function describePlatform(platform: NewPlatform): string {
  return FIELD_NAMES.filter((name) => platform[name] !== null)
    .map((name) => `${LABELS[name]}: ${platform[name]}`).join("\n");
}

function errorMessageOf(check: () => unknown): string | undefined {
  try {
    check();
  } catch (error) {
    return `${(error as Error).message}.`;
  }
}

/** Form to connect a platform that cannot register the site by itself. */
export function PlatformForm({ draft, seen, urls }: {
  seen: FormValues;
  draft: PlatformDraft | undefined;
  urls: LtiToolUrls;
}) {
  const toolValues = [
    ["Login URL", urls.login],
    ["Redirect URL", urls.launch],
    ["Target link", urls.origin],
    ["Public keys", urls.keys],
  ];
  return (
    <details class="mt-8" open={draft !== undefined}>
      <summary class="inline-block rounded-md border border-line px-4 py-2 text-[0.9375rem] font-semibold hover:border-muted">
        Connect a platform by hand
      </summary>
      <p class="mt-3 text-[0.9375rem] text-muted">
        For Blackboard, and for others without automatic registration. Register a tool of the
        version LTI 1.3 there, with these values:
      </p>
      <dl class="mt-3 text-[0.9375rem]">
        {toolValues.map(([name, url]) => (
          <div key={name} class="flex flex-wrap gap-x-3 py-1">
            <dt class="font-semibold">{name}</dt>
            <dd class="break-all font-mono text-sm leading-6">{url}</dd>
          </div>
        ))}
      </dl>
      <p class="mt-3 text-[0.9375rem] text-muted">Then copy what the platform shows you:</p>
      <form method="post" class="mt-4 grid gap-5 sm:grid-cols-2">
        <SeenField values={seen} />
        {FIELD_NAMES.map((name) => (
          <TextField
            key={name}
            name={name}
            label={LABELS[name]}
            hint={HINTS[name]}
            value={draft?.values[name]}
            error={draft?.errors[name]}
            required={!OPTIONAL_FIELDS.includes(name)}
          />
        ))}
        <div class="sm:col-span-2">
          <Button name="action" value="add">Connect</Button>
        </div>
      </form>
    </details>
  );
}
