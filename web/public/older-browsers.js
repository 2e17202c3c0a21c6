// Runs before the page's scripts. It adds what Safari 16.4 lacks, and tells the users of still older browsers to get a newer
// one. The syntax is ES5, so that every browser can read it.
(function () {
  function isRecent() {
    try {
      return (
        // Safari 16.4, Firefox 125 and Chrome 120 are the first that have all of these.
        new RegExp('(?<=a)b').test('ab') &&
        'Segmenter' in Intl &&
        'isWellFormed' in String.prototype &&
        CSS.supports('selector(:has(a):dir(rtl))')
      );
    } catch (_) {
      return false;
    }
  }

  if (!isRecent()) {
    var isGerman = /^de\b/.test(navigator.language);
    var note = document.createElement('main');
    note.lang = isGerman ? 'de' : 'en';
    note.style.cssText = 'display:block;padding:24px;background:white;color:black;font:18px/1.5 sans-serif';
    var sentence = note.appendChild(document.createElement('h1'));
    sentence.style.font = 'inherit';
    sentence.textContent = isGerman
      ? 'Dieser Browser ist zu alt für Holdfast: Du brauchst mindestens Safari 16.4 (iOS 16.4), Firefox 125 oder Chrome 120.'
      : 'This browser is too old for Holdfast. Update to at least Safari 16.4 (iOS 16.4), Firefox 125 or Chrome 120.';
    // Without its element, the page does not start.
    document.body.replaceChild(note, document.getElementById('root'));
  } else if (!URL.canParse) {
    URL.canParse = function (address, base) {
      try {
        return Boolean(base === undefined ? new URL(address) : new URL(address, base));
      } catch (_) {
        return false;
      }
    };
  }
})();
