/** Roles, from least to most permissions. */
export const ROLES = ["learner", "assistant", "instructor", "owner"] as const;

export type Role = typeof ROLES[number];

/**
 * A person's roles. `role` is the highest one, which may hold in some cohorts only. `siteRole` is
 * the one on the whole site, if it is lower.
 */
export interface RoleHolder {
  readonly role: Role;
  readonly siteRole?: Role;
}

/** Returns the role that a person has on the whole site. */
export function siteRoleOf({ role, siteRole = role }: RoleHolder): Role {
  return siteRole;
}

/** Returns whether `role` has all permissions of `least`. */
export function isAtLeast(role: Role, least: Role): boolean {
  return ROLES.indexOf(role) >= ROLES.indexOf(least);
}
