/** The files and pages of a build that are available offline. */
export interface OfflineFiles {
  /** Id of the build. Every page of the build contains this id, in the URLs of its files. */
  readonly build: string;
  /** URLs whose content never changes, since they contain its hash. */
  readonly files: readonly string[];
  readonly pages: readonly string[];
  /** By language: the URLs that only its programmers need. They are the same for all of them. */
  readonly languageFiles: Readonly<Record<string, readonly string[]>>;
}
