import type { ComponentChildren } from "preact";

interface AlertProps {
  readonly id?: string;
  readonly class?: string;
  readonly children: ComponentChildren;
}

/**
 * Says that a form was not saved. The first alert of a page takes the focus, so the browser scrolls
 * to it, even without JavaScript. No other `autofocus` may come before it. The scroll margin keeps
 * it clear of sticky buttons, and shows what follows it.
 */
export function Alert({ class: className = "", ...rest }: AlertProps) {
  const classes = `scroll-mb-[45vh] outline-none ${className}`;
  return <div {...rest} role="alert" tabindex={-1} autofocus ref={takeFocus} class={classes} />;
}

/** Browsers ignore `autofocus` on elements that an island adds after a click. */
function takeFocus(element: HTMLElement | null): void {
  element?.focus();
}

/** The reason why a form was refused. */
export function FormError({ class: className = "", ...rest }: AlertProps) {
  return <Alert {...rest} class={`font-medium text-bad ${className}`} />;
}
