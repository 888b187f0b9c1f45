/** Distance from the viewport at which an island loads: the height of the viewport. */
const HYDRATION_MARGIN = "100% 0px";

/**
 * Calls back once, when an element comes near the viewport, gets the focus, or is the target of the
 * URL.
 */
export function loadWhenNear(elements: readonly Element[], load: () => void): void {
  const stopWatching = new AbortController();
  const loadOnce = () => {
    stopWatching.abort();
    observer.disconnect();
    load();
  };
  const observer = new IntersectionObserver(
    (entries) => entries.some(({ isIntersecting }) => isIntersecting) && loadOnce(),
    { rootMargin: HYDRATION_MARGIN },
  );
  // The fragment of the URL can be "#figure" or "#figure=state".
  const isUrlTarget = () => {
    const [id] = location.hash.slice(1).split("=");
    return id !== "" &&
      elements.some((element) =>
        element.id === id || element.parentElement?.id === id ||
        element.querySelector(`[id="${CSS.escape(id)}"]`)
      );
  };
  for (const element of elements) {
    // An element with `display: contents` has no box that could come near.
    const hasBox = getComputedStyle(element).display !== "contents";
    for (const each of hasBox ? [element] : element.children) observer.observe(each);
    element.addEventListener("focusin", loadOnce, { once: true, signal: stopWatching.signal });
  }
  addEventListener("hashchange", () => isUrlTarget() && loadOnce(), {
    signal: stopWatching.signal,
  });
  if (isUrlTarget()) loadOnce();
}
