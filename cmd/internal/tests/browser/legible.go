package browser

import (
	"fmt"
	"strings"
)

// MustBeLegible fails the test if a text in the elements of a selector breaks inside a word, is cut
// off, or overlaps another text. A text that can be scrolled to is not cut off. The parameter
// "where" names the state of the page for the message.
func (p *Tab) MustBeLegible(where, selector string) {
	p.t.Helper()
	if flaws := Eval[[]string](p, fmt.Sprintf("(%s)(%q)", findFlaws, selector)); len(flaws) > 0 {
		p.t.Errorf("%s, at a width of %d pixels:\n%s", where, Eval[int](p, "innerWidth"), strings.Join(flaws[:min(len(flaws), 10)], "\n"))
	}
}

const findFlaws = `async (selector) => {
	for (let frames = 0; frames < 4; frames++) await new Promise(requestAnimationFrame);
	const flaws = new Set(), words = [], range = document.createRange();
	// layerOf returns the part of the page that scrolls with an element, and notes if a box is cut off in it.
	const layerOf = (el, box, word) => {
		for (let around = el; around !== document.body; around = around.parentElement) {
			const style = getComputedStyle(around), edge = around.getBoundingClientRect();
			const beside = box.left < edge.left - 1 || box.right > edge.right + 1, beyond = box.top < edge.top || box.bottom > edge.bottom;
			if (beside && /hidden|clip/.test(style.overflowX) || beyond && /hidden|clip/.test(style.overflowY)) flaws.add("cut off: " + word);
			if (/auto|scroll/.test(style.overflow) || /sticky|fixed/.test(style.position)) return around;
		}
		if (box.left < -1 || box.right > innerWidth + 1) flaws.add("outside the window: " + word);
		return document.body;
	};
	const isHidden = (el) => el && (getComputedStyle(el).clipPath !== "none" || isHidden(el.parentElement));
	for (const root of document.querySelectorAll(selector)) {
		const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
		while (walker.nextNode()) {
			const node = walker.currentNode, el = node.parentElement;
			if (!el.checkVisibility({visibilityProperty: true}) || isHidden(el)) continue;
			for (const {0: word, index} of node.data.matchAll(/[\p{L}\p{N}]+/gu)) {
				range.setStart(node, index);
				range.setEnd(node, index + word.length);
				const parts = [...range.getClientRects()].filter((r) => r.width > 0);
				if (parts.some((r) => Math.abs(r.top - parts[0].top) > 2)) flaws.add("broken inside a word: " + word);
				if (!parts.length) continue;
				const {left, right, top, bottom, height} = parts[0];
				const box = {left, right, top: top + height / 4, bottom: bottom - height / 4}; // without the room above and below the letters
				words.push({...box, word, node, layer: layerOf(el, box, word)});
			}
		}
	}
	if (!words.length) flaws.add("there is no text in " + selector);
	words.sort((a, b) => a.top - b.top);
	words.forEach((a, i) => {
		for (let j = i + 1; j < words.length && words[j].top < a.bottom; j++) {
			const b = words[j];
			if (a.node !== b.node && a.layer === b.layer && a.left < b.right - 1 && b.left < a.right - 1) flaws.add("overlapping: " + a.word + " and " + b.word);
		}
	});
	return [...flaws];
}`
