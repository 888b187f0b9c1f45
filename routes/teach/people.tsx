import { type Context, HttpError, page } from "fresh";
import { FormError } from "@/components/Alert.tsx";
import { Button } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import {
  type Account,
  changeRole,
  findAccountRole,
  listAccounts,
  type RoleRefusal,
} from "@/server/accounts/account_queries.ts";
import { StaffNav } from "@/server/classes/StaffNav.tsx";
import { type Role, ROLES } from "@/server/roles.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { PersonSearchForm } from "@/server/people/PersonSearch.tsx";
import { readSearchText } from "@/server/people/search_text.ts";
import { createFieldReader } from "@/server/classes/load_cohort.ts";
import type { Database } from "@/server/db/schema.ts";
import { type ReplacedValue, saveForm } from "@/server/forms/save_form.ts";
import { SeenField } from "@/server/forms/SeenField.tsx";

/** Maximum number of accounts listed; search finds the others. */
const ACCOUNTS_SHOWN_MAX = 200;

interface PageData {
  readonly accounts: readonly Account[];
  readonly searchText: string;
  readonly ownId: string;
  readonly refusal?: string;
}

const ROLE_REFUSAL_MESSAGES: Readonly<Record<RoleRefusal, string>> = {
  "no sign-in method":
    "They have no way to sign in again, and a new role starts at the next sign-in. Ask them to " +
    "choose a password or to add a passkey first.",
  "last owner": "There must be at least one owner: make somebody else an owner first.",
  "unknown": "This account no longer exists.",
};

export const handler = define.handlers({
  async GET(ctx) {
    return page(await loadAccountsPage(ctx));
  },

  /**
   * Gives the account in the field `id` the role in the field `role`. An empty role changes
   * nothing.
   */
  async POST(ctx) {
    const readField = await createFieldReader(ctx.req);
    const role = readField("role");
    if (role === "") return ctx.redirect(ctx.url.pathname + ctx.url.search, 303);
    if (!isRole(role)) throw new HttpError(400, `The roles are ${ROLES.join(", ")}.`);
    const change = { learnerId: readField("id"), role, actorId: ctx.state.learner!.id };
    const refusal = await saveForm(ctx.state.services.db, {
      readField,
      pageUrl: ctx.url.pathname + ctx.url.search,
      list: (db) => listReplacedRole(db, change.learnerId, role),
      save: (db) => changeRole(db, change),
    });
    if (refusal === undefined) return ctx.redirect(ctx.url.pathname + ctx.url.search, 303);
    return page<PageData>({
      ...await loadAccountsPage(ctx),
      refusal: ROLE_REFUSAL_MESSAGES[refusal],
    }, {
      status: 422,
    });
  },
});

async function listReplacedRole(db: Database, id: string, typed: Role): Promise<ReplacedValue[]> {
  const account = await findAccountRole(db, id);
  if (account === undefined) return [];
  const log = { actions: ["role.change"], subject: id } as const;
  const label = `Role of ${account.name}`;
  return [{ name: "role", label, stored: describeRole(account), typed, log }];
}

function describeRole({ role, site_role }: Pick<Account, "role" | "site_role">): string {
  return site_role === null ? role : `${role}, own courses`;
}

function isRole(text: string): text is Role {
  return (ROLES as readonly string[]).includes(text);
}

async function loadAccountsPage({ url, state }: Context<State>): Promise<PageData> {
  const searchText = readSearchText(url);
  const accounts = await listAccounts(state.services.db, {
    text: searchText,
    limit: ACCOUNTS_SHOWN_MAX,
  });
  return { accounts, searchText, ownId: state.learner!.id };
}

export default define.page<typeof handler>((
  { data: { accounts, searchText, ownId, refusal }, state },
) => (
  <Page title="People and roles" padding="medium">
    <StaffNav currentPath="/teach/people" user={state.learner!} />
    <h1 class="mt-8 text-4xl font-semibold tracking-[-0.03em]">People and roles</h1>
    <p class="mt-4 max-w-[64ch] font-serif text-lg leading-relaxed text-muted">
      Instructors create classes. They and assistants see only the classes whose staff they are on:
      add them in a class's settings. Owners see all classes, and give roles. A new role signs the
      person out. “Own courses”: the role came from an invitation or a learning platform. Click a
      name to create a reset link.
    </p>
    <PersonSearchForm value={searchText} />
    {refusal !== undefined && <FormError class="mt-6 max-w-[64ch]">{refusal}</FormError>}
    {accounts.length === 0 && <p class="mt-8 text-muted">No account matches.</p>}
    <ul class="mt-6 border-t-2 border-ink">
      {accounts.map((account) => (
        <AccountItem
          key={account.id}
          account={account}
          isSelf={account.id === ownId}
          searchText={searchText}
        />
      ))}
    </ul>
    {accounts.length === ACCOUNTS_SHOWN_MAX && (
      <p class="mt-4 text-sm text-muted">There are more: search by name.</p>
    )}
  </Page>
));

function AccountItem(
  { account, isSelf, searchText }: { account: Account; isSelf: boolean; searchText: string },
) {
  const { id, name, email, role, account_since } = account;
  // Anybody can sign up with a colleague's name and address.
  const isAmbiguous = account.sharesAddress && role === "learner" && searchText.trim() !== id;
  return (
    <li class="flex flex-wrap items-center gap-x-6 gap-y-3 border-b border-line py-4">
      <div class="min-w-[12rem] flex-1">
        <p class="break-words font-medium">
          <a
            href={`/teach/people/${encodeURIComponent(id)}`}
            class="underline decoration-line underline-offset-4 hover:decoration-accent"
          >
            <bdi>{name}</bdi>
          </a>
          {isSelf && <span class="ml-2 text-sm text-good">you</span>}
        </p>
        <p class="break-words text-sm text-muted">
          {email ?? "no e-mail address"}, since <Timestamp iso={account_since!} />
        </p>
      </div>
      {isAmbiguous
        ? (
          <p class="max-w-[44ch] text-sm">
            Several accounts have this address. Before you give a role, ask the person for the
            account ID on their account page, and search for it.
          </p>
        )
        : <RoleForm account={account} />}
    </li>
  );
}

function RoleForm({ account }: { account: Account }) {
  const { id, name, role, site_role } = account;
  return (
    <form method="post" class="flex items-center gap-3">
      <input type="hidden" name="id" value={id} />
      <SeenField values={{ role: describeRole(account) }} />
      <select
        name="role"
        aria-label={`Role of ${name}`}
        class="min-h-[2.5rem] rounded-md border border-muted bg-panel px-3 text-[0.9375rem]"
      >
        {site_role !== null && <option value="" selected>{describeRole(account)}</option>}
        {ROLES.map((each) => (
          <option key={each} value={each} selected={site_role === null && each === role}>
            {each}
          </option>
        ))}
      </select>
      <Button kind="secondary" aria-label={`Change the role of ${name}`}>Change</Button>
    </form>
  );
}
