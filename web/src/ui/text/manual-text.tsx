import { manualReference, manualUrl } from '../../../../src/client/display-text/manual-links.js';

/** A text in which each reference to the manual is a link to the node at `origin`. */
export function ManualText({ text, origin }: { readonly text: string; readonly origin: string }) {
  return text.split(manualReference).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <a key={index} href={origin + manualUrl(part)} target="_blank" rel="noopener" dir="ltr">
        {manualUrl(part)}
      </a>
    ),
  );
}
