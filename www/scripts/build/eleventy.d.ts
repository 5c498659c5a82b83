/** What guides.mjs uses of Eleventy, which has no declarations of its own. */
declare module '@11ty/eleventy' {
  export interface Config {
    ignores: Set<string>;
    addFilter(name: string, filter: (text: string) => unknown): void;
    addGlobalData(name: string, value: unknown): void;
    addTemplate(path: string, text: string, data: object): void;
    amendLibrary(format: 'md', amend: (library: { use(plugin: unknown, options: object): void }) => void): void;
    setIncludesDirectory(path: string): void;
  }

  export class Eleventy {
    constructor(
      input: string,
      output: undefined,
      options: { configPath: false; quietMode: boolean; config: (config: Config) => void },
    );
    toJSON(): Promise<{ url: string; content: string }[]>;
  }
}
