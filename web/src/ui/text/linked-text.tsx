/** A sentence with a link: the part of the text between `|` and `|` leads to `href`. The manual opens in a new tab. */
export function LinkedText({ text, href }: { readonly text: string; readonly href: string }) {
  const [before, link, after] = text.split('|');
  return (
    <>
      {before}
      <a href={href} target={href.includes('/help/') ? '_blank' : undefined}>
        {link}
      </a>
      {after}
    </>
  );
}
