import { ButtonLink } from "@/components/Button.tsx";

/** Shows the options of a visitor who tries to sign up with the address of an account. */
export function KnownAddressHelp(
  { signInUrl, mayDisown }: { signInUrl: string; mayDisown: boolean },
) {
  return (
    <div class="space-y-3 rounded-lg border border-line bg-panel px-4 py-4 text-[0.9375rem]">
      <ButtonLink href={signInUrl} class="w-full">Sign in</ButtonLink>
      <p class="text-muted">
        If you have no password or have lost it, ask your instructor for a reset link.
        {!mayDisown && " If the account is not yours, sign up with another address."}
      </p>
      {mayDisown && (
        <label class="flex items-start gap-3">
          <input type="checkbox" name="disown" class="mt-1 h-4 w-4 shrink-0" />
          That account is not mine. Create a new one, and let my instructor check both.
        </label>
      )}
    </div>
  );
}
