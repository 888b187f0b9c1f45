import { Button } from "@/components/Button.tsx";
import { isAtLeast, type Role, type RoleHolder, siteRoleOf } from "../roles.ts";

export interface PageTab {
  readonly href: string;
  readonly label: string;
  /** Minimum role for opening the page. A test compares it with the access rules of the route. */
  readonly minimumRole: Role;
  /** True if the role must apply to the whole site, not just to some cohorts. */
  readonly needsSiteRole?: boolean;
  /** Number of things on the page that wait for the visitor. */
  readonly waitingCount?: number;
}

export const STAFF_TABS: readonly PageTab[] = [
  { href: "/teach", label: "Classes", minimumRole: "assistant" },
  { href: "/teach/submissions", label: "Submissions", minimumRole: "assistant" },
  { href: "/teach/audit", label: "Audit log", minimumRole: "instructor", needsSiteRole: true },
  { href: "/teach/platforms", label: "Learning platforms", minimumRole: "owner" },
  { href: "/teach/people", label: "People and roles", minimumRole: "owner" },
];

/** Navigation between pages for staff. Only shows pages that the user may open. */
export function StaffNav({ currentPath, user }: { currentPath: string; user: RoleHolder }) {
  const tabs = STAFF_TABS.filter(({ minimumRole, needsSiteRole }) =>
    isAtLeast(needsSiteRole ? siteRoleOf(user) : user.role, minimumRole)
  );
  return (
    <div class="flex flex-wrap items-center justify-between gap-4">
      <PageTabs label="For instructors" tabs={tabs} currentPath={currentPath} role={user.role} />
      <form method="post" action="/account/sign-out">
        <Button kind="secondary">Sign out</Button>
      </form>
    </div>
  );
}

/** Tabs for related pages. Only shows those that the role may open. */
export function PageTabs({ label, tabs, currentPath, role }: {
  label: string;
  tabs: readonly PageTab[];
  currentPath: string;
  role: Role;
}) {
  return (
    <nav aria-label={label}>
      <ul class="flex flex-wrap gap-x-6 gap-y-2 text-[0.9375rem] font-medium">
        {tabs.filter(({ minimumRole }) => isAtLeast(role, minimumRole)).map((tab) => (
          <li key={tab.href}>
            <a
              href={tab.href}
              aria-current={tab.href === currentPath ? "page" : undefined}
              class="inline-block border-b-2 border-transparent py-1 text-muted hover:text-ink [&[aria-current]]:border-accent [&[aria-current]]:text-ink"
            >
              {tab.label}
              {Boolean(tab.waitingCount) && (
                <span class="font-semibold text-bad">{` (${tab.waitingCount} waiting)`}</span>
              )}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  );
}
