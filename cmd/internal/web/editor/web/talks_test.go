package web_test

import "testing"

// TestLetThemBargain checks that the button plays the talks from their start to the deal.
func TestLetThemBargain(t *testing.T) {
	p, _ := openEditor(t, nil, 1440, 900, false)
	awaitHeadline(p, "South would refuse.")
	click(p, ".bargain button")
	p.Await(`document.querySelectorAll(".talks svg circle").length >= 2 && Boolean(document.querySelector(".talks-ahead"))`) // only while it plays
	p.Await(`document.querySelector(".bargain button").textContent === "Stop bargaining"`)
	p.Await(`document.body.dispatchEvent(new KeyboardEvent("keydown", {key: "End", bubbles: true})), !document.querySelector(".talks-ahead")`)
	p.Await(`/^The simulated version of .* would be adopted/.test(document.querySelector(".board h1").textContent)`)
	click(p, ".bargain button")
	p.Await(`!document.querySelector(".talks")`)
}
