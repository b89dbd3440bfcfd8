@import io.groundwork.controller.report.Event.Level
@import io.groundwork.controller.report.Format
@import io.groundwork.controller.report.console.Consequences
@import io.groundwork.controller.report.console.ConsolePage
@param ConsolePage page
<section id="problems" aria-labelledby="problems-head" hidden="${page.problems().isEmpty()}">
  <h2 id="problems-head">Problems</h2>
  <ul class="plain">
  !{var brief = page.briefWarnings();}
  @for(var problem : page.problems().subList(0, page.problems().size() - brief.size()))
    !{boolean isError = problem.line().level() == Level.ERROR;}
    !{Integer broker = page.absentBroker(problem);}
    <li class="problem ${isError ? "bad" : "changed"}">
      <span class="mark" role="img" aria-label="${isError ? "Problem" : "Warning"}">${isError ? "✕" : "!"}</span>
      <div>
        <p><b>${problem.title()}</b>@if(!problem.line().text().isEmpty()) · ${problem.line().text()}@endif</p>
        @if(problem.failure() != null)
          <p>${problem.failure().what()} · ${problem.failure().why()} · ${problem.failure().nextStep()}</p>
        @endif
        @if(broker != null)
          !{var topics = page.tables().topicsOn(broker);}
          @if(!topics.isEmpty())
            <p class="held"><span>Partitions of broker ${broker}:</span>
              @for(var topic : topics.subList(0, Math.min(8, topics.size())))
                !{var names = topic.partitionsOn(broker);}
                <a href="${ConsolePage.link("topic", topic.name())}">${String.join(", ", names.subList(0, Math.min(3, names.size())))}@if(names.size() > 3) … (${names.size()})@endif</a>
              @endfor
              @if(topics.size() > 8)<a href="#topics">and those of ${Format.count(topics.size() - 8, "more topic")}</a>@endif
            </p>
          @endif
        @endif
        @if(problem.command() != null)
          <p class="next"><code>${page.command(problem.command())}</code></p>
        @endif
        @if(!problem.consequences().isEmpty())
          <ul class="consequences" aria-label="Consequences">
          @for(var consequence : problem.consequences())
            <li>${consequence.component()} · ${consequence.subject()} · ${Consequences.summary(consequence)}</li>
          @endfor
          </ul>
        @endif
      </div>
    </li>
  @endfor
  @if(!brief.isEmpty())
    <li class="problem changed">
      <span class="mark" role="img" aria-label="Warning">!</span>
      <div><p><b>${brief.size()} warnings</b>, in full under Clusters: ${String.join("; ", brief.stream().map(each -> each.title()).toList())}</p></div>
    </li>
  @endif
  </ul>
  @for(var runbook : page.runbooks())
    <p class="next"><a href="#${runbook.page()}">Runbook: ${runbook.title()}</a></p>
  @endfor
</section>
